/**
 * In the kernel's bundle, each import of XState goes through this module (see `esbuild.js`). So the library, the
 * engines, the cells and their packages share one copy: that of the notebook's folder, in which the kernel starts.
 */
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { workerData } from 'node:worker_threads'
import { isSupported } from '../../../../protocols/model/validation/xstateVersions.js'
import { unlessThrown } from '../../../common/util/errors.js'
import { allowPlugAndPlay } from '../../language/project/plugAndPlay.js'
import { xstateAt } from '../../language/project/xstateCopy.js'

// A kernel exists to run the project's code.
allowPlugAndPlay()

const load = createRequire(join(process.cwd(), 'notebook'))
const version = xstateAt(process.cwd())?.version

/** The XState of a kernel. Its workers need the same copy: bundling changes the source that a protocol's digest covers. */
export interface KernelXState {
  readonly version: string
  readonly isBundled: boolean
}

/** The XState that the coordinating kernel uses. Set only in the threads of a cluster worker. */
const wanted: KernelXState | undefined = workerData?.sent?.xstate
const isWanted = !wanted || (!wanted.isBundled && wanted.version === version)

export const isXStateBundled: boolean = !(version && isSupported(version) && isWanted && loaded('xstate'))

/** A module of the project's XState; `undefined` if the bundled one must be used. */
export const projectXState = (specifier: string): unknown => (isXStateBundled ? undefined : loaded(specifier))

function loaded(specifier: string): unknown {
  // Older versions lack `xstate/graph`. A broken installation is reported where a cell imports it.
  return unlessThrown(() => load(specifier))
}
