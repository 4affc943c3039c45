/** Finds the part of a long element that is near the visible area. Only this part is in the document. */
import { useState } from 'preact/hooks'
import type { Extent } from '../geometry/box.js'

/** Height above and below the visible area that is included. */
const overscanPx = 320

interface Window {
  readonly onScroll: (event: { readonly currentTarget: HTMLElement }) => void
  /** The vertical range to render: the visible area plus the overscan. */
  readonly extent: Extent
}

/**
 * @param height largest height of the box, in CSS pixels
 * @param bottom y coordinate that is initially scrolled into view, so that the element is not drawn twice
 */
export function useWindow(height: number, bottom: number): Window {
  const [scrolled, setScrolled] = useState(() => rounded(Math.max(0, bottom - height)))
  const [from, to] = [scrolled - overscanPx, scrolled + height + overscanPx]
  return {
    onScroll: ({ currentTarget }) => setScrolled(rounded(currentTarget.scrollTop)),
    extent: { top: from, bottom: to },
  }
}

/** The scroll position in steps of 200 pixels, so that not every pixel causes a new drawing. */
const rounded = (top: number): number => Math.round(top / 200) * 200
