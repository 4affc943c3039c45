/** Installs programs into .programs: from conda-forge if micromamba is on the PATH, otherwise from their makers. */
import fs from 'node:fs'
import path from 'node:path'
import { run } from './install.mjs'
import { findOnPath, repository } from './locations.mjs'

/**
 * Installs a program, unless that version is installed.
 * @param {{
 *   name: string,  of conda-forge's package
 *   version: string,
 *   archiveUrl: string,  of the makers' .tar.gz or .zip
 *   platform?: string,  as conda-forge names it, if the program is for another system than this one
 * }} program
 * @returns {string} its folder: a conda environment, or the folder of the archive
 */
export function installProgram({ name, version, archiveUrl, platform }) {
  const folder = path.join(repository, '.programs', [name, version, platform].filter(Boolean).join('-'))
  const stamp = path.join(folder, '.installed')
  if (fs.existsSync(stamp)) return folder
  const hasMicromamba = Boolean(findOnPath('micromamba'))
  const source = hasMicromamba ? 'conda-forge' : archiveUrl
  console.log(`Installing ${name} ${version} from ${source} into .programs (once) ...`)
  fs.rmSync(folder, { recursive: true, force: true }) // what an interrupted installation has left
  try {
    if (hasMicromamba) createEnvironment(`${name}==${version}`, folder, platform)
    else unpack(archiveUrl, folder)
  } catch (cause) {
    const advice = hasMicromamba
      ? 'take micromamba off the PATH to download it from its makers'
      : 'put micromamba on the PATH to take it from conda-forge'
    throw new Error(`${cause.message}\n${name} could not be installed. Check the network, or ${advice}.`, { cause })
  }
  fs.writeFileSync(stamp, source)
  return folder
}

function createEnvironment(specification, folder, platform) {
  const source = ['--override-channels', '--channel', 'conda-forge', ...(platform ? ['--platform', platform] : [])]
  run('micromamba', ['create', '--yes', '--quiet', '--prefix', folder, ...source, specification], repository)
}

function unpack(url, folder) {
  const download = `${folder}.download`
  const archive = path.join(download, 'archive')
  fs.rmSync(download, { recursive: true, force: true })
  fs.mkdirSync(download, { recursive: true })
  // Unlike Node's fetch, curl uses the proxy that the environment names.
  run('curl', ['--fail', '--silent', '--show-error', '--location', '--output', archive, url], download)
  if (url.endsWith('.zip')) run('unzip', ['-q', archive], download)
  else run('tar', ['-xzf', archive, '--no-same-owner'], download)
  fs.rmSync(archive)
  const [first, ...others] = fs.readdirSync(download, { withFileTypes: true })
  const hasTopFolder = first.isDirectory() && others.length === 0
  fs.renameSync(hasTopFolder ? path.join(download, first.name) : download, folder)
  fs.rmSync(download, { recursive: true, force: true })
}
