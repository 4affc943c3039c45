/** Passes each request about a walk to the kernel that has it, or that can follow an edit. */
import { getOrMake } from '../../common/wire/collections.js'
import { walk } from '../../common/wire/editor/messages.js'
import type { WalkAnswer, WalkRequest } from '../../common/wire/exploring/exploring.js'
import { AdaptedWalks } from '../../runtime/execution/adaptedWalks.js'
import { kernelGone, type NotebookSession } from '../../runtime/execution/session.js'
import { answer } from './requests.js'
import type { Server } from './server.js'

/** As for a background check. */
const maxMemoryBytes = 512 * 2 ** 20

/** How long background checks wait for a run that follows an edit. */
const headStartMs = 1000

/**
 * @param sessions those that run the cells, by their notebooks
 * @returns a function that ends the kernels of adapted walks, and resolves when they have ended
 */
export function registerWalks(server: Server, sessions: ReadonlyMap<string, NotebookSession>): () => Promise<unknown> {
  const { connection, notebooks, unsaved, settings, kernel } = server
  const all = new Map<string, AdaptedWalks>()

  async function adapt(notebook: string, asked: WalkRequest & { do: 'adapt' }): Promise<WalkAnswer> {
    const { checkAsYouType } = await settings.section('protocolNotebook')
    if (!kernel.trusted()) return { gone: 'Nothing runs in a workspace that is not trusted.' }
    if (Object(checkAsYouType).enabled === false) return { gone: 'Checking as you type is switched off.' }
    if (!notebooks.has(notebook)) return kernelGone
    if (unsaved.of(notebook).length > 0) return { gone: 'A file that the cells import has not been saved.' }
    const memoryLimitBytes = Math.min(kernel.memoryLimitBytes, maxMemoryBytes)
    const options = { ...kernel, notebook, folder: notebooks.folderOf(notebook), memoryLimitBytes }
    const walks = getOrMake(all, notebook, () => new AdaptedWalks(options))
    return walks.adapt(notebooks.analysed(notebook), asked).finally(notebooks.foreground.begin(headStartMs))
  }

  answer(connection, walk, async ({ notebook, asked }) => {
    if (asked.do === 'adapt') return adapt(notebook, asked)
    const adapted = all.get(notebook)
    const owner = 'walk' in asked && adapted?.has(asked.walk) ? adapted : sessions.get(notebook)
    return (await owner?.walk(asked)) ?? kernelGone
  })

  const end = (notebook: string) => {
    const walks = all.get(notebook)
    all.delete(notebook)
    return walks?.rest()
  }
  notebooks.onClose(end)
  return () => Promise.all([...all.keys()].map(end))
}
