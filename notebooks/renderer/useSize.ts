/** Measures elements and texts in the page. */
import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import { getOrMake } from '../../server/common/util/collections.js'
import { type Measure, roughly } from './textWidth.js'

/** Width of an element in CSS pixels, updated when it changes; 0 until it is known. */
export function useWidth(element: { current: HTMLElement | null }): number {
  const [width, setWidth] = useState(0)
  useLayoutEffect(() => {
    const { current } = element
    if (!current) return
    // A hidden element keeps its last width, so that what is drawn in it keeps its state.
    const update = () => setWidth((last) => Math.floor(current.clientWidth) || last)
    update()
    const observer = new ResizeObserver(update)
    observer.observe(current)
    return () => observer.disconnect()
  }, [element])
  return width
}

/** Returns a function that measures texts in the element's font, at the size of the diagram's labels. */
export function useMeasure(element: { current: HTMLElement | null }): Measure {
  const [family, setFamily] = useState('')
  useLayoutEffect(() => {
    if (element.current) setFamily(getComputedStyle(element.current).fontFamily)
  }, [element])
  return useMemo(() => {
    const canvas = family && document.createElement('canvas').getContext('2d')
    if (!canvas) return roughly
    canvas.font = `11px ${family}`
    // Many messages have the same text, so widths are cached.
    const known = new Map<string, number>()
    return (text) => getOrMake(known, text, () => canvas.measureText(text).width)
  }, [family])
}
