/** The test files, and what their names say. */
import fs from 'node:fs'
import path from 'node:path'
import { globSync } from 'glob'
import { repository } from '../../../scripts/locations.mjs'

export const files = globSync('test/**/*.test.{ts,mjs}', {
  cwd: repository,
  posix: true,
  ignore: ['**/node_modules/**', '**/fixtures/**'],
}).sort()

/** @returns {'short' | 'slow' | 'long'} */
export const suiteOf = (file) => /\.(slow|long)\.test\./.exec(file)?.[1] ?? 'short'

/** Names leave out the folders that only group others: `npm test -- laws`. */
export const nameOf = (file) => file.replace(/^test\/((oracles|system|support)\/)?|\.test\.\w+$/g, '')
export const folderOf = (file) => nameOf(path.posix.dirname(file))

export const isInEditor = (file) => /^test\/system\/editor\/(trusted|restricted)\//.test(file)
export const isInBrowser = (file) => /^test\/(system\/editor\/scenes|notebooks\/renderer\/pages)\//.test(file)
export const hasWindow = (file) => isInEditor(file) || isInBrowser(file)

export const hasLongTests = (file) =>
  suiteOf(file) === 'long' ||
  /\b(longTest|scaledTest|isLong)\b|\beffort\(/.test(fs.readFileSync(path.join(repository, file), 'utf8'))

/** These files change their process, start other programs, or take long enough to be a part of their own. */
export const ownProcess = [
  'docs/examples',
  'extension/templates',
  'notebooks/gallery/roundTrips',
  'notebooks/gallery/runs',
  'laws/simulations/simulations',
  'laws/trials/found',
  'laws/trials/laws',
  'laws/trials/runs',
  'laws/trials/searches',
  'protocols/drivers/postgres/postgres',
  'protocols/drivers/postgres/schedules',
  'protocols/drivers/redis/redis',
  'protocols/library/async/handlers',
  'protocols/library/async/plainNode',
  'protocols/library/async/serial',
  'protocols/library/stores/lifetimes',
  'protocols/library/stores/stores',
  'server/cluster/campaign',
  'server/cluster/queue',
  'server/common/charts/chartThread',
  'server/engine/checker/agreement',
  'server/engine/search/storage/compactSearch',
  'server/engine/search/storage/fingerprintSearch',
  'server/engine/semantics/actors/callNumbers',
  'server/features/assistants/mcp',
  'server/frontends/lsp/run',
  'server/frontends/terminal/cli',
  'server/frontends/terminal/lintFiles',
  'server/frontends/terminal/problems',
  'server/frontends/terminal/reporters',
  'server/quickStart',
  'server/runtime/language/typeService',
  'server/strategies/bugFinding/deviations/stuck',
  'server/strategies/rising/clocks',
  'server/strategies/rising/turned',
  'server/tools/simulator/ownedContexts',
  'server/tools/simulator/shortSteps',
  'spelling/spelling',
  'electron/electron',
  'package/fallbackTypes',
  'package/installed',
  'package/typeScriptPlugin',
  'package/withoutCompiler',
  'promises/offered',
]

/** Can the file run in one process with others, and on every platform? */
export const isShared = (file) =>
  !hasWindow(file) && suiteOf(file) !== 'long' && !ownProcess.includes(nameOf(file).replace(/\.slow$/, ''))
