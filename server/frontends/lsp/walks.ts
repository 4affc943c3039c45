/** Passes each request about a walk to the kernel that has it, or that can follow an edit. */

import { walk } from '../../common/editor/messages.js'
import type { WalkAnswer, WalkRequest } from '../../common/report/exploring/exploring.js'
import { getOrMake } from '../../common/util/collections.js'
import { AdaptedWalks } from '../../runtime/execution/adaptedWalks.js'
import { kernelGone, type NotebookSession } from '../../runtime/execution/session.js'
import { answer } from './requests.js'
import type { Server } from './server.js'

/** How long background checks wait for a run that follows an edit. */
const headStartMs = 1000

/** @param sessions those that run the cells, by their notebooks */
export function registerWalks(server: Server, sessions: ReadonlyMap<string, NotebookSession>): void {
  const { connection, notebooks, unsaved, settings, kernel, backgroundKernels } = server
  const all = new Map<string, AdaptedWalks>()
  notebooks.onClose((notebook) => all.delete(notebook))

  async function adapt(notebook: string, asked: WalkRequest & { do: 'adapt' }): Promise<WalkAnswer> {
    const { checkAsYouType } = await settings.section('protocolNotebook')
    if (!kernel.trusted()) return { gone: 'Nothing runs in a workspace that is not trusted.' }
    if (Object(checkAsYouType).enabled === false) return { gone: 'Checking as you type is switched off.' }
    if (!notebooks.has(notebook)) return kernelGone
    if (unsaved.of(notebook).length > 0) return { gone: 'A file that the cells import has not been saved.' }
    const walks = getOrMake(all, notebook, () => new AdaptedWalks(backgroundKernels.of(notebook)))
    return walks.adapt(notebooks.analysed(notebook), asked).finally(notebooks.foreground.begin(headStartMs))
  }

  answer(connection, walk, async ({ notebook, asked }) => {
    if (asked.do === 'adapt') return adapt(notebook, asked)
    const background = all.get(notebook)?.kernel
    const owner = 'walk' in asked && background?.hasWalk(asked.walk) ? background : sessions.get(notebook)
    return (await owner?.walk(asked)) ?? kernelGone
  })
}
