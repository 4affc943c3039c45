/** Installs the programs that `npm test` needs, so that no test spends its time on that. */
import { installServer } from '../../scripts/vscode/install.mjs'
import { installBrowser, installRedis } from './install.mjs'

if (process.platform === 'win32') console.log('The tests that need the browser VS Code or Redis do not run on Windows.')
else {
  installServer()
  installBrowser()
  installRedis()
}
