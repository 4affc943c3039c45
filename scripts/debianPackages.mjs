/** Unpacks packages of a Debian-like system into a folder. This needs no root, and sets up no service. */
import fs from 'node:fs'
import path from 'node:path'
import { globSync } from 'glob'
import { run } from './install.mjs'

/**
 * @param {string[]} packages as `apt-get install` takes them; the dependencies that the system lacks come with them
 * @param {string} folder gets a script in `bin` for each program
 */
export function unpackDebianPackages(packages, folder) {
  const apt = path.join(folder, 'apt')
  for (const archive of download(packages, apt)) run('dpkg-deb', ['--extract', archive, path.join(folder, 'root')], apt)
  fs.rmSync(apt, { recursive: true })
  writeLaunchers(folder)
}

/** apt-get gets lists and a cache of its own, because only root may write the system's. @returns the files */
function download(packages, folder) {
  for (const name of ['lists', 'archives']) fs.mkdirSync(path.join(folder, name, 'partial'), { recursive: true })
  const settings = [`Dir::State::Lists=${folder}/lists`, `Dir::Cache=${folder}`, 'Debug::NoLocking=true']
  const aptGet = (...args) => run('apt-get', ['-qq', ...settings.flatMap((each) => ['-o', each]), ...args], folder)
  aptGet('update')
  aptGet('install', '--download-only', '--reinstall', '--no-install-recommends', ...packages)
  return globSync('archives/*.deb', { cwd: folder, absolute: true })
}

/** The system may have no fonts, and no rules for them. */
const fontSettings = `<fontconfig>
  <include ignore_missing="yes">/etc/fonts/fonts.conf</include>
  <dir prefix="relative">root/usr/share/fonts</dir>
  <cachedir prefix="xdg">fontconfig</cachedir>
  <alias><family>monospace</family><prefer><family>DejaVu Sans Mono</family></prefer></alias>
</fontconfig>
`

/** Each script starts its program with the unpacked libraries and fonts. */
function writeLaunchers(folder) {
  const find = (pattern) => globSync(pattern, { cwd: folder, posix: true })
  const libraries = find('root/{,usr/}lib/*-linux-*{,/pulseaudio}').map((each) => `$folder/${each}`)
  fs.mkdirSync(path.join(folder, 'bin'))
  fs.writeFileSync(path.join(folder, 'fonts.conf'), fontSettings)
  // A program in `lib` replaces its script in `bin`, which would look for it in the system.
  for (const program of find(['root/usr/bin/*', 'root/usr/lib/*/*/bin/*', 'root/usr/lib/chromium/chromium*']).sort()) {
    const lines = [
      '#!/bin/sh',
      'folder=$(dirname "$0")/..',
      'export FONTCONFIG_FILE="$folder/fonts.conf"',
      `LD_LIBRARY_PATH="${libraries.join(':')}" exec "$folder/${program}" "$@"`,
    ]
    fs.writeFileSync(path.join(folder, 'bin', path.basename(program)), `${lines.join('\n')}\n`, { mode: 0o755 })
  }
}
