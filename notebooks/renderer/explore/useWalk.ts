/** State of a walk, with a function that sends requests to its kernel. */
import { useEffect, useRef, useState } from 'preact/hooks'
import type {
  Exploration,
  StateMap,
  WalkAnswer,
  WalkRequest,
} from '../../../server/common/report/exploring/exploring.js'
import { useHost } from '../host.js'

/** A request about the current walk. */
export type Asked = WalkRequest extends infer R
  ? R extends { readonly walk: string }
    ? Omit<R, 'walk'>
    : never
  : never

export type Walked = Extract<WalkAnswer, { exploration: Exploration }>

export interface WalkInView {
  readonly exploration: Exploration
  readonly map: StateMap | undefined
  /** Last moment of the counterexample that the checker has found for the reader. */
  readonly hintedEnd: number | undefined
  /** Message about the last request, if there is one. */
  readonly message: { readonly text: string; readonly failed: boolean } | undefined
  /** Type of the request that the kernel is working on. */
  readonly busy: WalkRequest['do'] | undefined
  /** Reason why the walk cannot go on. */
  readonly endReason: string | undefined
  /** Does a kernel answer requests? */
  readonly alive: boolean
  /** Is a kernel ready for the next request? */
  readonly idle: boolean
  /** Number of the current step on the path. */
  readonly step: number
  ask(asked: Asked): Promise<void>
  /** Goes to a moment, unless the kernel is busy. */
  go(moment: number): void
}

/** @param first the walk as stored in the cell's output; it may have moved on since */
export function useWalk(first: Exploration, onAnswer?: (answer: Walked, asked: Asked) => void): WalkInView {
  const { walk } = useHost()
  const [exploration, setExploration] = useState(first)
  const [map, setMap] = useState<StateMap>()
  const [hintedEnd, setHintedEnd] = useState<number>()
  const [message, setMessage] = useState<WalkInView['message']>()
  const [busy, setBusy] = useState<WalkRequest['do']>()
  const [endReason, setEndReason] = useState<string>()
  const requests = useRef(0)
  const ask = async (asked: Asked) => {
    if (!walk) return
    // A stop only ends the request that is running, which then gets its own answer.
    if (asked.do !== 'stop') setBusy(asked.do)
    const request = asked.do === 'stop' ? 0 : ++requests.current
    const answer = await walk({ ...asked, walk: first.walk } as WalkRequest)
    // A later request has been made in the same drawing, and is still open.
    if (request !== requests.current) return
    setBusy(undefined)
    if ('gone' in answer) setEndReason(answer.gone)
    else if ('fault' in answer) setMessage({ text: answer.fault, failed: true })
    else {
      setExploration(answer.exploration)
      onAnswer?.(answer, asked)
      if (answer.found) setHintedEnd(answer.exploration.path.at(-1))
      if (answer.map) setMap(answer.map)
      if (answer.said) setMessage({ text: answer.said, failed: answer.failed ?? false })
      else if (asked.do !== 'map') setMessage(undefined)
    }
  }
  useEffect(() => void ask({ do: 'show' }), [])
  const alive = walk !== undefined && endReason === undefined
  const step = exploration.path.indexOf(exploration.at)
  const idle = alive && busy === undefined
  const go = (moment: number) => void (idle && ask({ do: 'go', moment }))
  return { exploration, map, hintedEnd, message, busy, endReason, alive, idle, step, ask, go }
}
