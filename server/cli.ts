/** Entry point of the `protocol-notebook` CLI. */
import './runtime/execution/nodeOnly.js'
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { cacheFolder } from './frontends/terminal/cache/cacheFolder.js'
import { commandLine } from './frontends/terminal/commandLine.js'
import { runProcess } from './frontends/terminal/ending/processEnding.js'
import { allowPlugAndPlay } from './runtime/language/project/plugAndPlay.js'
import { typesLayout } from './runtime/language/types/typesLayout.js'

const here = import.meta.dirname
const bundled = join(here, 'kernel.cjs')
const typesRoot = existsSync(bundled) ? join(here, 'types') : join(here, '../..')
const { GITHUB_WORKSPACE: repository, GITHUB_STEP_SUMMARY: summaryFile } = process.env

allowPlugAndPlay()
runProcess((own) =>
  commandLine({
    ...own,
    args: process.argv.slice(2),
    kernelPath: existsSync(bundled) ? bundled : join(here, 'kernel.js'),
    viewerPath: existsSync(bundled) ? join(here, 'whole-renderer.js') : join(here, '../../dist/whole-renderer.js'),
    chartWorkerPath: join(here, existsSync(bundled) ? 'chart-worker.cjs' : 'charts/chartWorker.js'),
    types: {
      worker: join(here, existsSync(bundled) ? 'type-service.cjs' : 'typeServiceWorker.js'),
      typesRoot,
    },
    parts: typesLayout(typesRoot).parts,
    ...(repository && { repository }),
    ...(summaryFile && { summaryFile }),
    // Cache results only when bundled: the CLI is then a few files, so the cache can detect that it has changed.
    ...(existsSync(bundled) && { cacheFolder: cacheFolder() }),
    version: versionAbove(here),
    colours: !process.env.NO_COLOR,
    packageFolder: join(here, existsSync(bundled) ? '..' : '../..'),
  }),
)

/** Version in the package.json of the folder, or of the nearest folder above it that has one. */
function versionAbove(folder: string): string {
  const file = join(folder, 'package.json')
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')).version : versionAbove(dirname(folder))
}
