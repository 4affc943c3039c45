const fallbackAfterMs = 20_000

/**
 * Calls `show` without a layout if the layout fails or is overdue, and with the layout however late it arrives.
 * @returns a function that stops the calls
 */
export function awaitLayout<Layout>(layout: Promise<Layout | undefined>, show: (layout?: Layout) => void): () => void {
  let isWanted = true
  const timer = setTimeout(show, fallbackAfterMs)
  const stop = () => {
    isWanted = false
    clearTimeout(timer)
  }
  const settled = layout.catch(() => undefined)
  void settled.then((answer) => isWanted && show(answer)).finally(stop)
  return stop
}
