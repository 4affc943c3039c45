/**
 * In the kernel's bundle, each import of XState asks here first (see `esbuild.js`). So the kit, the engines, the cells
 * and their packages share one copy: that of the notebook's folder, in which the kernel starts.
 */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { workerData } from 'node:worker_threads'
import { isSupported } from '../../../protocols/model/validation/xstateVersions.js'
import { xstateAt } from '../../language/project/xstateCopy.js'

const load = createRequire(join(process.cwd(), 'notebook'))
const version = xstateAt(process.cwd())?.version
/** Version of the kernel that has sent its cells to this machine. */
const wanted: string | undefined = workerData?.sent?.xstate
const isUsable = version !== undefined && isSupported(version) && (wanted ?? version) === version && loaded('xstate')

/** A module of the project's XState; `undefined` if the bundled one has to serve. */
export const projectXState = (specifier: string): unknown => (isUsable ? loaded(specifier) : undefined)

function loaded(specifier: string): unknown {
  try {
    return load(specifier)
  } catch {
    // Older versions lack `xstate/graph`. A broken installation is reported where a cell imports it.
    return undefined
  }
}
