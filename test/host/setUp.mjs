/** Installs the programs that `npm test` needs, so that no test spends its time on that. */
import { installServer } from '../../scripts/vscode/install.mjs'
import { installBrowser, installRedis } from './install.mjs'

installServer()
installBrowser()
installRedis()
