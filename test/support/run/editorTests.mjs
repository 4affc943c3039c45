/**
 * `node editorTests.mjs trusted|restricted [PATTERN]` runs the mocha tests of that folder of test/system/editor in a real
 * VS Code, with the extension installed from what `npm run package` has made. With `restricted`, the workspace is not
 * trusted. PROTOCOL_NOTEBOOK_VSCODE names the program of a desktop VS Code, or is `download` for the stable one.
 * With PROTOCOL_NOTEBOOK_LONG it runs the tests whose titles end in @long, and otherwise the others.
 */
import fs from 'node:fs'
import path from 'node:path'
import { downloadAndUnzipVSCode, resolveCliPathFromVSCodeExecutablePath, runTests } from '@vscode/test-electron'
import { spawn, spawnSync } from 'cross-spawn'
import { isLong } from '../../../out/test/effort.js'
import { repository, scratchFolder } from '../../../scripts/locations.mjs'
import { vsixFile } from '../../../scripts/vsix.mjs'
import { installBrowser } from '../host/chromium.mjs'
import { tell } from './command.mjs'

const [name, pattern = ''] = process.argv.slice(2)
const browserVSCode = path.join(repository, 'test', 'support', 'host', 'code.mjs')
const retried = []
let counts = await editorTests()
if (!counts) {
  // A machine that is short of memory can stall the start. Failed tests are not repeated.
  retried.push(`the start of VS Code (${name})`)
  console.log('  RETRY the start of VS Code: the tests did not begin')
  counts = await editorTests()
}
tell({ passed: 0, failed: 1, ...counts, retried })

/** @returns the numbers of passed and failed tests; `undefined` if the tests did not begin */
async function editorTests() {
  const executable = await findExecutable()
  // VS Code puts a socket into the user's folder, and macOS allows its path only 103 characters.
  const scratch = scratchFolder('pn-test')
  const workspace = path.join(scratch, 'workspace')
  const userDataDir = path.join(scratch, 'user')
  const result = path.join(scratch, 'result.json')
  const args = [workspace, `--user-data-dir=${userDataDir}`, `--extensions-dir=${path.join(scratch, 'extensions')}`]
  fillWorkspace(workspace)
  writeSettings(userDataDir)
  install(executable, vsixFile(), args)
  const tests = {
    extensionDevelopmentPath: path.join(repository, 'scripts', 'vscode', 'opener'), // VS Code needs one; the tested one is installed
    extensionTestsPath: path.join(repository, 'out', 'test', 'system', 'editor', 'suite.js'),
    extensionTestsEnv: { EDITOR_TESTS: name, EDITOR_PATTERN: pattern, EDITOR_RESULT: result },
  }
  if (name === 'trusted') await runTests({ ...tests, vscodeExecutablePath: executable, launchArgs: args }).catch(report)
  else await runRestricted(executable, tests, args)
  if (!fs.existsSync(result)) return undefined
  const { passed, failed } = JSON.parse(fs.readFileSync(result, 'utf8'))
  if (failed === 0) fs.rmSync(scratch, { recursive: true, force: true, maxRetries: 3 })
  return { passed, failed }
}

/** Only the long tests get the whole gallery, because some requests read every notebook of the workspace. */
function fillWorkspace(workspace) {
  const gallery = path.join(repository, 'notebooks', 'gallery')
  for (const name of isLong ? fs.readdirSync(gallery) : ['raft.protocol.md'])
    fs.cpSync(path.join(gallery, name), path.join(workspace, name), { recursive: true })
}

async function findExecutable() {
  const chosen = process.env.PROTOCOL_NOTEBOOK_VSCODE
  if (chosen) return chosen === 'download' ? downloadAndUnzipVSCode('stable') : chosen
  installBrowser()
  return browserVSCode
}

function install(executable, vsix, args) {
  const cli = executable === browserVSCode ? executable : resolveCliPathFromVSCodeExecutablePath(executable)
  const { status } = spawnSync(cli, [...args.slice(1), '--install-extension', vsix, '--force'], { stdio: 'inherit' })
  if (status !== 0) throw new Error(`${vsix} could not be installed`)
}

function writeSettings(userDataDir) {
  const file = path.join(userDataDir, 'User', 'settings.json')
  const settings = {
    'protocolNotebook.kernelMemory': 512, // small, so that a test can use it up
    // These tests look at no pixels, and VS Code redraws these parts after every change.
    'breadcrumbs.enabled': false,
    'notebook.globalToolbar': false,
    'notebook.cellToolbarLocation': { default: 'hidden' },
    'notebook.insertToolbarLocation': 'hidden',
    'security.workspace.trust.startupPrompt': 'never',
    'window.restoreWindows': 'none',
  }
  fs.mkdirSync(path.dirname(file), { recursive: true })
  fs.writeFileSync(file, JSON.stringify(settings))
}

/** Starts VS Code itself, because `runTests` switches workspace trust off. */
function runRestricted(executable, tests, args) {
  const flags = ['--no-sandbox', '--disable-updates', '--skip-welcome', '--skip-release-notes']
  const paths = [
    `--extensionDevelopmentPath=${tests.extensionDevelopmentPath}`,
    `--extensionTestsPath=${tests.extensionTestsPath}`,
  ]
  const env = { ...process.env, ...tests.extensionTestsEnv }
  const child = spawn(executable, [...args, ...flags, ...paths], { cwd: repository, env, stdio: 'inherit' })
  return new Promise((resolve, reject) => child.once('error', reject).once('exit', resolve))
}

/** Prints the error of a run. A run with a result is counted in spite of it. */
function report(error) {
  console.error(String(error))
}
