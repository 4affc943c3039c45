/** test/times.json: the CPU seconds of each test file and long part, by group. */
import fs from 'node:fs'
import path from 'node:path'
import { repository } from '../../scripts/locations.mjs'

const file = path.join(repository, 'test', 'times.json')

/** @type {Record<string, Record<string, number>>} */
export const costs = JSON.parse(fs.readFileSync(file, 'utf8'))

export const sum = (numbers) => numbers.reduce((total, number) => total + number, 0)

export const costOf = ({ group, entries }) => sum(entries.map((entry) => costs[group]?.[entry] ?? 0))

/** In this order, no core idles at the end of a run. */
export const costliestFirst = (parts) => parts.toSorted((one, other) => costOf(other) - costOf(one))

/** Files that share a process share its cost: by their durations if it has told them, or else equally. */
export function recordCosts({ group, entries }, { cpuSeconds, durationsMs = entries.map(() => 1) }) {
  if (!group) return
  const shares = durationsMs.map((durationMs) => Math.round((100 * cpuSeconds * durationMs) / sum(durationsMs)) / 100)
  const all = { ...costs[group], ...Object.fromEntries(entries.map((entry, index) => [entry, shares[index]])) }
  costs[group] = Object.fromEntries(Object.entries(all).sort())
  fs.writeFileSync(file, `${JSON.stringify(costs, null, 2)}\n`)
}
