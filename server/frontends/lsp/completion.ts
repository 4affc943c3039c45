/** Completion of names in cells. */
import { firstResult } from '../../common/wire/collections.js'
import type { ItemOrigin } from '../../runtime/language/questions.js'
import { at } from './ask.js'
import type { Contributor } from './contributor.js'
import type { Server } from './server.js'

export function registerCompletion(
  { connection, asker, settings }: Server,
  contributors: readonly Contributor[],
): void {
  connection.onCompletion(async (params, token) => {
    const { textDocument, position, context } = params
    const contributed = firstResult(contributors, (each) => each.completion?.(params))
    if (contributed) return { isIncomplete: false, items: contributed }
    const style = await settings.style()
    return asker.ask('completion', textDocument, at(position, { style, trigger: context?.triggerCharacter }), token)
  })

  connection.onCompletionResolve(async (item, token) => {
    const { cell: uri } = (item.data ?? {}) as Partial<ItemOrigin>
    if (uri === undefined) return item
    const style = await settings.style()
    return (await asker.ask('completionDetails', { uri }, () => ({ item, style }), token)) ?? item
  })
}
