/** Clock of a scene. Its time runs by itself, stands still, or is set by the user. */
import { useEffect, useMemo, useState } from 'preact/hooks'
import type { Scene } from '../../../server/common/wire/simulation/scene.js'
import type { Start } from './cues.js'
import { happeningsOf, paceOf, quietUntil } from './moment.js'

/** Playback speeds, as multiples of the base pace, at which a typical message is slow enough to follow. */
export const speeds = [0.1, 0.25, 0.5, 1, 2, 5, 10, 50] as const
/** Longest time without any message in flight, in seconds of real time. Longer pauses are played faster. */
const maxPauseSeconds = 0.4
/** Time between two events if the user prefers reduced motion. */
const reducedMotionStepMs = 900

export interface Clock {
  readonly time: number
  readonly playing: boolean
  readonly speed: number
  /** Virtual milliseconds for each second of real time. */
  readonly pace: number
  toggle(): void
  setSpeed(speed: number): void
  setTime(time: number): void
  /** Jumps to the next or the previous event. */
  step(by: 1 | -1): void
}

export interface Playing {
  readonly scene: Scene
  /** Start time and speed. Passing a new object restarts playback. Default: the scene's start, at the current speed. */
  readonly start?: Start
  /** Does the scene play without a click? */
  readonly plays: boolean
  /** Called when the scene has been played to its end. Default: the playback stops. */
  readonly onEnd?: () => void
}

export function useClock({ scene, start, plays, onEnd }: Playing): Clock {
  const happenings = useMemo(() => happeningsOf(scene), [scene])
  const pace = useMemo(() => paceOf(scene), [scene])
  const first = start?.time ?? scene.from
  const [, setTime] = useState(first)
  const [playing, setPlaying] = useState(plays)
  const [speed, setSpeed] = useState<number>(start?.speed ?? 1)
  const now = useMemo(() => ({ current: first }), [scene, start])
  useEffect(() => {
    if (!start) return
    setSpeed(start.speed)
    setPlaying(plays)
  }, [start, plays])
  const set = (to: number) => {
    now.current = Math.max(scene.from, Math.min(scene.to, to))
    setTime(now.current)
  }
  const next = (by: 1 | -1) =>
    by > 0
      ? happenings.find((each) => each > now.current + 1e-9)
      : happenings[happenings.findIndex((each) => each >= now.current - 1e-9) - 1]

  useEffect(() => {
    set(now.current)
    if (!playing) return
    const isOver = () => {
      if (now.current < scene.to) return false
      if (onEnd) onEnd()
      else setPlaying(false)
      return true
    }
    if (prefersReducedMotion()) {
      const timer = setInterval(() => {
        if (!isOver()) set(next(1) ?? scene.to)
      }, reducedMotionStepMs / speed)
      return () => clearInterval(timer)
    }
    return eachFrame((seconds) => {
      set(timeAfter(seconds, scene, happenings, now.current, pace * speed))
      return !isOver()
    })
  }, [playing, speed, now])

  return {
    ...{ time: now.current, playing, speed, pace, setSpeed },
    setTime: (to) => {
      setPlaying(false)
      set(to)
    },
    step: (by) => {
      setPlaying(false)
      const to = next(by)
      if (to !== undefined) set(to)
    },
    toggle: () => {
      if (!playing && now.current >= scene.to) set(first)
      setPlaying(!playing)
    },
  }
}

/**
 * Virtual time after some seconds of real time. Times without any message in flight are played faster.
 * @param rate virtual milliseconds for each second of real time
 */
function timeAfter(seconds: number, scene: Scene, happenings: readonly number[], time: number, rate: number): number {
  const quiet = quietUntil(scene, happenings, time)
  if (!quiet) return time + rate * seconds
  const faster = Math.max(rate, (quiet - time) / maxPauseSeconds)
  return Math.min(Math.max(time + faster * seconds, time + 1e-6), quiet)
}

/**
 * Calls a function before each frame, until it returns `false`.
 * @param draw gets the seconds since the frame before
 * @returns a function that stops the calls
 */
function eachFrame(draw: (seconds: number) => boolean): () => void {
  let last = performance.now()
  const go = (now: number) => {
    const seconds = Math.min(0.1, (now - last) / 1000)
    last = now
    if (draw(seconds)) frame = requestAnimationFrame(go)
  }
  let frame = requestAnimationFrame(go)
  return () => cancelAnimationFrame(frame)
}

/** Has the user asked for reduced motion? */
export const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches
