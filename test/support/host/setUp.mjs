/**
 * Installs the programs that `npm test` needs, so that no test spends its time on that. If one cannot be installed, only
 * the parts that need it fail: they try again, and say what to do.
 */
import { installServer } from '../../../scripts/vscode/install.mjs'
import { installBrowser, installRedis } from './install.mjs'

if (process.platform === 'win32') console.log('The tests that need the browser VS Code or Redis do not run on Windows.')
else {
  for (const install of [installServer, installBrowser, installRedis]) {
    try {
      install()
    } catch (error) {
      console.error(error.message)
    }
  }
}
