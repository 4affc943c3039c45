/** Moves a playhead in real time, but only while it plays, is in sight, and has something left to show. */
import { useEffect, useMemo, useReducer, useState } from 'preact/hooks'
import type { Start } from './cues.js'
import { Playhead } from './playhead.js'
import type { Recording } from './sources.js'

/** Time between two events if the user prefers reduced motion. */
const reducedMotionStepMs = 900

/** Another recording or start begins the playback anew. */
export function usePlayhead(recording: Recording, start: Start | undefined, plays: boolean): Playhead {
  const [, redraw] = useReducer<number, void>((count) => count + 1, 0)
  const earlier = useMemo<{ speed?: number }>(() => ({}), [])
  const playhead = useMemo(() => {
    const time = Math.max(recording.from, Math.min(recording.to, start?.time ?? 0))
    const made = new Playhead(recording, recording.frameAt(time), time, () => redraw())
    return Object.assign(made, { speed: start?.speed ?? earlier.speed ?? 1 })
  }, [recording, start])
  earlier.speed = playhead.speed
  useEffect(() => playhead.change({ playing: plays }), [playhead, plays])
  return playhead
}

/**
 * @param isHeld does the reader choose what to do?
 * @param onEnd called when a recording has been played to its end. Default: the playback stops.
 */
export function useClock(
  playhead: Playhead,
  root: { current: Element | null },
  isHeld: boolean,
  onEnd?: () => void,
): void {
  const { playing, speed, isAtEnd, source } = playhead
  const isVisible = useVisible(root)
  const runs = playing && isVisible && !isHeld
  useEffect(() => {
    if (!runs) return
    // A live run stays ready for what an intervention sets off.
    if (isAtEnd)
      return Number.isFinite(source.to) ? (onEnd ?? (() => playhead.change({ playing: false })))() : undefined
    if (!prefersReducedMotion()) return eachFrame((seconds) => playhead.pass(seconds))
    const timer = setInterval(() => void playhead.step(1), reducedMotionStepMs / speed)
    return () => clearInterval(timer)
  }, [playhead, runs, speed, isAtEnd])
}

function useVisible(element: { current: Element | null }): boolean {
  const [isVisible, setVisible] = useState(false)
  useEffect(() => {
    const observer = new IntersectionObserver((entries) => setVisible(entries.at(-1)!.isIntersecting))
    observer.observe(element.current!)
    return () => observer.disconnect()
  }, [])
  return isVisible
}

/**
 * Calls a function before each frame of the screen.
 * @param draw gets the seconds since the frame before
 * @returns a function that stops the calls
 */
function eachFrame(draw: (seconds: number) => void): () => void {
  let last = performance.now()
  const go = (now: number) => {
    frame = requestAnimationFrame(go)
    draw(Math.max(0, Math.min(0.1, (now - last) / 1000)))
    last = now
  }
  let frame = requestAnimationFrame(go)
  return () => cancelAnimationFrame(frame)
}

/** Has the user asked for reduced motion? */
export const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches
