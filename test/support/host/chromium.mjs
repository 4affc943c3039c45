/** The system's Chromium, or else a headless one in .programs. */
import fs from 'node:fs'
import path from 'node:path'
import { globSync } from 'glob'
import { unpackDebianPackages } from '../../../scripts/debianPackages.mjs'
import { installed, run } from '../../../scripts/install.mjs'
import { findOnPath, repository } from '../../../scripts/locations.mjs'
import { inPrograms } from '../../../scripts/programs.mjs'

/** The headless shell comes first, because it needs the least CPU time. */
const names = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable']
const onMac = ['Chromium', 'Google Chrome'].map((name) => `/Applications/${name}.app/Contents/MacOS/${name}`)
const ofSystem = () =>
  [process.env.CHROMIUM, ...names.map(findOnPath), ...onMac].find((file) => file && fs.existsSync(file))

/** Ubuntu has apt-get too, but its Chromium is a snap. */
const isDebian = fs.existsSync('/etc/os-release') && /^ID=debian$/m.test(fs.readFileSync('/etc/os-release', 'utf8'))
const advice = 'Install Chromium or Google Chrome, or set CHROMIUM to its file.'

const shellIn = (cwd) =>
  globSync(['bin/chromium-headless-shell', '*/*/{chrome-headless-shell,headless_shell}{,.exe}'], {
    cwd,
    absolute: true,
  })[0]

function download(folder) {
  if (isDebian) return unpackDebianPackages(['chromium-headless-shell', 'chromium-common', 'fonts-dejavu-core'], folder)
  const cli = path.join(repository, 'node_modules/playwright-core/cli.js')
  run(process.execPath, [cli, 'install', 'chromium-headless-shell'], repository, { PLAYWRIGHT_BROWSERS_PATH: folder })
}

const own = inPrograms('chromium', {
  what: `Chromium from ${isDebian ? "Debian's packages" : "Playwright's downloads"}`,
  megabytes: 300,
  install(folder) {
    try {
      download(folder)
      run(shellIn(folder), ['--version'], folder) // it names a library that the system lacks
    } catch (cause) {
      throw new Error(`${cause.message}\n${advice}`, { cause })
    }
  },
})

export const chromium = { ...own, isInstalled: () => Boolean(ofSystem()) || own.isInstalled() }

/** @returns the browser's file */
export const installBrowser = () => ofSystem() ?? shellIn(installed(own))
