/** Headless Chromium for the windows of the browser VS Code. It sends nothing to other machines. */
import path from 'node:path'
import { chromium } from 'playwright-core'
import { isLong } from '../../../out/test/effort.js'
import { repository } from '../../../scripts/locations.mjs'
import { installBrowser } from './chromium.mjs'

const quiet = [
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-dev-shm-usage',
  '--disable-gpu',
  '--disable-sync',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost',
  '--no-default-browser-check',
  '--no-first-run',
  '--no-sandbox', // root, as in a container, cannot use the sandbox
]

/** @returns {Promise<import('playwright-core').Browser>} */
export const launchBrowser = () => chromium.launch({ executablePath: installBrowser(), headless: true, args: quiet })

/** Only ends a wait that hangs: a loaded machine may be very slow. */
export const timeoutMs = Number(process.env.PROTOCOL_NOTEBOOK_TIMEOUT_MS ?? 300_000)

/** @returns {Promise<import('playwright-core').Page>} */
export async function newPage(browser, options) {
  const page = await browser.newPage({ reducedMotion: 'reduce', ...options })
  page.setDefaultTimeout(timeoutMs)
  return page
}

let shared
/** One browser for all tests of this process. Playwright ends it when the process exits. */
export const sharedBrowser = () => (shared ??= launchBrowser())

export const artifact = (name) => path.join(repository, 'artifacts', name)

/** Saves a screenshot of a page or an element for people to look at, in the long tests only. */
export async function screenshot(target, name, options) {
  if (isLong) await target.screenshot({ path: artifact(`${name}.png`), ...options })
}
