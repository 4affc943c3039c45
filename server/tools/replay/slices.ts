import { Slices } from '../../engine/confinement/index.js'

/**
 * Does long work in slices, so that the process can handle an abort between two of them.
 *
 * @throws the reason with which the signal was aborted
 */
export async function inSlices<T>(work: Iterator<unknown, T>, signal: AbortSignal | undefined): Promise<T> {
  const throwIfAborted = () => signal?.throwIfAborted()
  throwIfAborted()
  return new Slices(throwIfAborted).run(work)
}
