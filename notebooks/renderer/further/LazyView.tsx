/** A report whose view is loaded when the first one is shown. */
import { useLayoutEffect, useRef } from 'preact/hooks'
import { useHost } from '../host.js'
import { useLoaded } from '../useLoaded.js'
import type { FurtherReport } from './entry.js'

export function LazyView({ report }: { report: FurtherReport }) {
  const place = useRef<HTMLDivElement>(null)
  const host = useHost()
  const { drawing, fault } = useLoaded(() => import('./entry.js'))
  useLayoutEffect(() => drawing?.drawReport(place.current!, host, report), [drawing])
  return fault ? <p>{fault}</p> : <div ref={place} />
}
