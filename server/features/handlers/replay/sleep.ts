/** A timer of Node.js that the model fires. It never fires by itself, because a replay clears it before it returns. */
import { AsyncResource } from 'node:async_hooks'
import timers from 'node:timers'

const { clearImmediate, clearTimeout } = timers

/** The fields of Node's `Timeout` and `Immediate`. */
export interface NodeTimer {
  readonly _onTimeout?: () => void
  readonly _onImmediate?: () => void
  readonly _timerArgs?: []
  readonly _argv?: []
  readonly _idleTimeout?: number
  readonly _repeat?: number | null
  readonly _destroyed: boolean
  refresh?(): NodeTimer
}

export class Sleep {
  readonly ms: number
  /** Keeps the stores of `AsyncLocalStorage` for the callback. */
  readonly #scope = new AsyncResource('Sleep')

  /** @param restart sets the model's timer anew */
  constructor(
    readonly timer: NodeTimer,
    readonly restart: () => void,
  ) {
    this.ms = Math.trunc(timer._idleTimeout ?? 0)
    timer.refresh &&= () => {
      restart()
      return timer
    }
  }

  get isCleared(): boolean {
    return this.timer._destroyed
  }

  /** The function of an interval. */
  get repeated(): (() => void) | undefined {
    return this.timer._repeat ? this.timer._onTimeout : undefined
  }

  fire(): void {
    const { _onTimeout, _onImmediate, _timerArgs, _argv, _repeat } = this.timer
    this.#scope.runInAsyncScope((_onTimeout ?? _onImmediate) as () => void, this.timer, ...(_timerArgs ?? _argv ?? []))
    if (_repeat && !this.isCleared) this.restart()
  }

  clear(): void {
    if ('_onImmediate' in this.timer) clearImmediate(this.timer as never)
    else clearTimeout(this.timer as never)
  }
}
