/** Plays a walk: along the checker's counterexample if there is one, and otherwise by the natural steps. */
import { useEffect, useState } from 'preact/hooks'
import type { RunStageProps } from '../stage/RunStage.js'
import { naturalAction } from './actions/naturalAction.js'
import type { WalkInView } from './useWalk.js'

const stepMs = 1000

/** `next` is the index of the action that it would take. */
export function useWalkPlayer(walk: WalkInView): RunStageProps['player'] & { readonly next: number | undefined } {
  const { exploration, hintedEnd, step, idle, alive, ask } = walk
  const { enabled, at, path, moments } = exploration
  const [playing, setPlaying] = useState(false)
  const isHinted = path.at(-1) === hintedEnd && at !== hintedEnd
  const next = isHinted ? enabled.findIndex(({ moment }) => moment === path[step + 1]) : naturalAction(exploration)
  const take = () => void ask({ do: 'choose', at, action: next! })
  const isOver = next === undefined || at === hintedEnd || moments[at].values.includes('violated')
  useEffect(() => {
    if (!playing || !idle) return
    if (isOver) return setPlaying(false)
    const timer = setTimeout(take, stepMs)
    return () => clearTimeout(timer)
  }, [playing, idle, at])
  const toggle = () => {
    if (!playing && idle && next !== undefined) take()
    setPlaying(!playing && alive)
  }
  return { playing, toggle, next }
}
