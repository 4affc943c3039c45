/**
 * Finds the application's line behind a call. An ORM often calls its driver in a later tick, when that line is no longer
 * on the stack. So each promise and tick remembers the frames that have led to it.
 */
import { executionAsyncResource } from 'node:async_hooks'
import type { Place } from '../../../../protocols/model/roles/asyncRuntime.js'
import { getOrMake } from '../../../common/util/collections.js'
import { isOfEngine } from '../../../engine/code/scripts.js'

export class Lines {
  /** The stack of each call and sleep, by its run, and then by its index in the history. */
  readonly stacks = new Map<number, Map<number, string>>()
  readonly #origins = new WeakMap<object, string>()

  noteResource(resource: object): void {
    this.#origins.set(resource, this.frames())
  }

  noteAwait({ run, at }: Place): void {
    getOrMake(this.stacks, run, () => new Map()).set(at, `Error\n${this.frames()}`)
  }

  frames(): string {
    return framesOfUser(new Error().stack) || (this.#origins.get(executionAsyncResource()) ?? '')
  }
}

/** The frames of a stack that lie inside the replay, and neither in a package nor in Node.js nor in our code. */
function framesOfUser(stack = ''): string {
  const frames = stack.split('\n').filter((line) => /^\s+at /.test(line))
  const end = frames.findIndex((frame) => /\b(drainMicrotasks|runReplaced)\b/.test(frame))
  return frames
    .slice(0, end < 0 ? undefined : end)
    .filter(isOfUser)
    .join('\n')
}

function isOfUser(frame: string): boolean {
  // A path may have parentheses of its own, as in `Program Files (x86)`.
  const [, named, bare] = /^\s+at (?:.*? \((.*):\d+:\d+\)|(?:async )?(.*):\d+:\d+)$/.exec(frame) ?? []
  const file = named ?? bare
  return file !== undefined && !/^node:|^data:|[\\/]node_modules[\\/]/.test(file) && !isOfEngine(file)
}
