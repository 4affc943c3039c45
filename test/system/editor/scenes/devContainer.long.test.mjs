/** A window with the variables and settings of the dev container, on a folder that has a notebook, as a clone does. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import path from 'node:path'
import { repository, scratchFolder } from '../../../../scripts/locations.mjs'
import { manageExtensions, windowUrl } from '../../../../scripts/vscode/server.mjs'
import { vsixFile } from '../../../../scripts/vsix.mjs'
import { sharedBrowser } from '../../../support/host/browser.mjs'
import { frameWith } from '../../../support/host/looking.mjs'
import { laptop } from '../../../support/host/window.mjs'
import { newWorkbenchPage, startTestServer } from '../../../support/host/workbench.mjs'

const container = JSON.parse(fs.readFileSync(path.join(repository, '.devcontainer/devcontainer.json'), 'utf8'))
const { extensions, settings } = container.customizations.vscode

describe('the dev container', () => {
  const workspace = scratchFolder('protocol-notebook-clone')
  const scratch = scratchFolder('protocol-notebook-ui')
  let server
  let page

  after(async () => {
    await page?.context().close()
    await server?.stop()
    for (const folder of [workspace, scratch]) fs.rmSync(folder, { recursive: true, force: true, maxRetries: 10 })
  })

  it('opens the gallery by itself', async () => {
    assert.ok(container.updateContentCommand.endsWith(`--out ${extensions[0]}`), 'it installs the file that it builds')
    fs.writeFileSync(path.join(workspace, 'empty.protocol.md'), '')
    const folders = { userDataDir: path.join(scratch, 'user'), extensionsDir: path.join(scratch, 'extensions') }
    assert.equal(manageExtensions(['--install-extension', vsixFile()], folders), 0)
    server = await startTestServer({ ...folders, settings, env: container.containerEnv })
    page = await newWorkbenchPage(await sharedBrowser(), laptop)
    await page.goto(windowUrl(server, { workspace }))
    const gallery = await frameWith(page, 'main ol')
    await gallery.getByRole('link', { name: '1. Two generals' }).waitFor()
  })
})
