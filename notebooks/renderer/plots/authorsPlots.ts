/** The plots that cells have drawn in this page. Reports leave these out, so that no plot is shown twice. */
import { useEffect, useState } from 'preact/hooks'
import { contentOf } from '../../../server/common/plots/plotsOf.js'
import type { Plot } from '../../../server/common/report/simulation/plot.js'

/** For each output, the contents of its plots. */
const outputs = new Set<readonly string[]>()
const listeners = new Set<() => void>()

/** Registers the plots that a cell draws. @returns a function that unregisters them */
export function addAuthorsPlots(plots: readonly Plot[]): () => void {
  const contents = plots.map(contentOf)
  const tell = () => {
    for (const listen of listeners) listen()
  }
  outputs.add(contents)
  tell()
  return () => {
    outputs.delete(contents)
    tell()
  }
}

/** Contents of the author's plots, as `contentOf` gives them. */
export function useAuthorsPlots(): ReadonlySet<string> {
  const current = () => new Set([...outputs].flat())
  const [contents, setContents] = useState(current)
  useEffect(() => {
    const listen = () => setContents(current())
    listeners.add(listen)
    listen()
    return () => listeners.delete(listen)
  }, [])
  return contents
}
