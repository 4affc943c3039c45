#!/usr/bin/env node
/**
 * Command line of the browser VS Code. It accepts the arguments of the desktop's that `runTests` of
 * @vscode/test-electron uses, to manage extensions and to run a test suite in a window. Exit code 0: all tests passed.
 */
import fs from 'node:fs'
import path from 'node:path'
import { scratchFolder } from '../../../scripts/locations.mjs'
import { installServer } from '../../../scripts/vscode/install.mjs'
import { manageExtensions } from '../../../scripts/vscode/server.mjs'
import { managementArguments, readCommandLine, workspaceOf } from './commandLine.mjs'
import { runSuite } from './suiteRun.mjs'

const line = readCommandLine(process.argv.slice(2))
const { flags } = line
const userDataDir = path.resolve(flags['user-data-dir']?.[0] ?? scratchFolder('vscode'))
const extensionsDir = path.resolve(flags['extensions-dir']?.[0] ?? path.join(userDataDir, 'extensions'))
const management = managementArguments(flags)

const { vscodeFolder } = installServer()
if (flags.version) console.log(JSON.parse(fs.readFileSync(path.join(vscodeFolder, 'package.json'), 'utf8')).version)
else if (management.length > 0) process.exitCode = manageExtensions(management, { userDataDir, extensionsDir })
else if (flags.extensionTestsPath) process.exit(await test())
else {
  console.error('code.mjs manages extensions and runs --extensionTestsPath; to open a notebook, use "npm start".')
  process.exitCode = 2
}

function test() {
  return runSuite({
    userDataDir,
    extensionsDir,
    workspace: workspaceOf(line),
    extensionDevelopmentPaths: flags.extensionDevelopmentPath,
    suite: path.resolve(flags.extensionTestsPath[0]),
    settings: { 'security.workspace.trust.enabled': !flags['disable-workspace-trust'] },
    artifacts: path.join(userDataDir, 'artifacts'),
    launchTimeout: 180_000,
    timeout: 2_400_000,
  })
}
