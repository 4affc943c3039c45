import { refuse } from './driver.js'

/**
 * Guards an engine in WebAssembly that all searches share. A timeout may terminate it anywhere, and its answers after
 * that could be wrong.
 *
 * @returns a function that runs one call of the engine
 */
export function sharedEngine(name: string): <T>(call: () => T) => T {
  let isRunning = false
  return (call) => {
    if (isRunning) refuse(`${name} was stopped in the middle of a command that took too long. Restart the process.`)
    isRunning = true
    try {
      return call()
    } finally {
      // Termination skips this.
      isRunning = false
    }
  }
}
