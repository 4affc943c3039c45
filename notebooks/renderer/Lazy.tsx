/** A view in a bundle of its own, which is loaded when it is first shown. */
import { type ComponentChildren, render } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { l10n } from '../../server/common/util/l10n.js'
import { type Host, HostContext, useHost } from './host.js'
import { useLoaded } from './useLoaded.js'

/** What the entry of such a bundle exports. It draws with the bundle's own Preact. */
export const drawingOf = <Value,>(style: string, viewOf: (value: Value) => ComponentChildren) => ({
  draw(element: HTMLElement, host: Host, value: Value): void {
    render(
      <HostContext.Provider value={host}>
        <style>{style}</style>
        {viewOf(value)}
      </HostContext.Provider>,
      element,
    )
  },
  remove: (element: HTMLElement): void => render(null, element),
  translate: l10n.use,
})

interface Props<Value> {
  /** If this is the same function each time, only the first view has to wait for the bundle. */
  readonly load: () => Promise<{ drawing: ReturnType<typeof drawingOf<Value>> }>
  readonly value: Value
  readonly class?: string
  /** Returns the height to keep free until the view is drawn, so that the page does not jump. Both in CSS pixels. */
  readonly reserve?: (width: number) => number
}

/** VS Code takes the padding from an output that is lower than this, and does not give it back when the output grows. */
const minHeightPx = 3

export function Lazy<Value>({ load, value, reserve = () => minHeightPx, ...attributes }: Props<Value>) {
  const place = useRef<HTMLDivElement>(null)
  const host = useHost()
  const { drawing, fault } = useLoaded(load)
  useLayoutEffect(() => {
    const element = place.current!
    element.style.minHeight = drawing ? '' : `${reserve(element.clientWidth)}px`
    drawing?.draw(element, host, value)
  }, [drawing, value, host])
  useLayoutEffect(() => () => drawing?.remove(place.current!), [drawing])
  return fault ? <p>{fault}</p> : <div {...attributes} ref={place} />
}
