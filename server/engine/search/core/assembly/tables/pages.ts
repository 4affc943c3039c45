/**
 * Pool of fixed-size, cache-line-aligned pages. A table built from pages can grow in small increments without
 * fragmentation, because any freed page fits any later request.
 */
import { allocate, field_freePages, getField, header, lock, unlock } from '../memory'

export const pageBytes: u32 = 4096
const cacheLineBytes: u32 = 64
/** Number of pages that are allocated together, so that their alignment wastes little. */
const pagesPerAllocation: u32 = 4

/** Takes a page of zeros. @returns its address */
export function takePage(): u32 {
  lock()
  const page = getField(field_freePages)
  if (page !== 0) store<u32>(header + field_freePages, load<u32>(page))
  unlock()
  if (page === 0) return allocatePages()
  memory.fill(page, 0, pageBytes)
  return page
}

/** Allocates several pages, and adds all but the first to the pool. @returns the first page */
function allocatePages(): u32 {
  const first = (allocate(pagesPerAllocation * pageBytes + cacheLineBytes) + cacheLineBytes - 1) & ~(cacheLineBytes - 1)
  for (let i: u32 = 1; i < pagesPerAllocation; i++) freePage(first + i * pageBytes)
  return first
}

export function freePage(page: u32): void {
  lock()
  store<u32>(page, getField(field_freePages))
  store<u32>(header + field_freePages, page)
  unlock()
}
