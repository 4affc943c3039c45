/** Guards the functions that end a process, and those that they call, because a program may have kept the former. */
import { runInThisContext } from 'node:vm'
import { type Patch, wrapping } from '../patches.js'

/** Jest gives its tests a copy of `process`, whose functions still use the real one. */
const realProcess: NodeJS.Process = runInThisContext('process')

let exitCode = realProcess.exitCode

/** A kept `exit` sets the exit code before anything can stop it. This notes the one to go back to. */
export function noteExitCode(): void {
  exitCode = realProcess.exitCode
}

/** @param check throws if the running code may not end a process */
export function endingPatches(check: () => void): Patch[] {
  const apply = (target: () => unknown, self: unknown, args: unknown[]): unknown => {
    check()
    return Reflect.apply(target, self, args)
  }
  const keys = ['exit', 'reallyExit', 'abort', 'execve', 'kill', '_kill']
  const guard = (owner: object) => wrapping<() => unknown>(owner, keys, (real) => new Proxy(real, { apply }))
  return [...[...new Set([process, realProcess])].flatMap(guard), exitingPatch(check)]
}

/** `exit` sets `_exiting` before it calls the listeners of `exit`, which must not run either. */
function exitingPatch(check: () => void): Patch {
  const key = '_exiting'
  type Setter = (value: unknown) => void
  const reals = new WeakMap<Setter, Setter>()
  const current = () => Object.getOwnPropertyDescriptor(realProcess, key)?.set
  const guarded = (real: Setter) => (value: unknown) => {
    try {
      check()
    } catch (error) {
      realProcess.exitCode = exitCode
      throw error
    }
    real.call(realProcess, value)
  }
  return {
    isInPlace: () => reals.has(current()!),
    install() {
      const real = current()
      if (!real) return
      const set = guarded(real)
      reals.set(set, real)
      noteExitCode()
      Object.defineProperty(realProcess, key, { set })
    },
    remove: () => Object.defineProperty(realProcess, key, { set: reals.get(current()!) }),
  }
}
