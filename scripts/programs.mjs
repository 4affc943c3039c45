/**
 * Programs that go into .programs, without root: from conda-forge if micromamba is on the PATH, otherwise from their
 * makers or from Debian's packages.
 */
import fs from 'node:fs'
import path from 'node:path'
import { unpackArchive, unpackerOf } from './archives.mjs'
import { unpackDebianPackages } from './debianPackages.mjs'
import { lacking, run } from './install.mjs'
import { findOnPath, repository } from './locations.mjs'

/**
 * An installation with a folder of its own in .programs, which its `install` has to create.
 * @returns {import('./install.mjs').Installation}
 */
export function inPrograms(name, { install, ...described }) {
  const folder = path.join(repository, '.programs', name)
  const stamp = path.join(folder, '.installed')
  return {
    ...described,
    folder,
    isInstalled: () => fs.existsSync(stamp),
    install() {
      fs.rmSync(folder, { recursive: true, force: true }) // what an interrupted installation has left
      install(folder)
      fs.writeFileSync(stamp, '')
    },
  }
}

/**
 * Its folder is that of the makers' archive, or else has the programs in `bin`.
 * @param {object} program
 * @param {string} program.name of conda-forge's package
 * @param {string} program.version
 * @param {number} program.megabytes
 * @param {import('./archives.mjs').Archive} [program.archive]
 * @param {string[]} [program.debianPackages] if the makers publish no binaries; the system decides their version
 * @param {string} [program.platform] as conda-forge names it, if the program is for another system than this one
 */
export function program({ name, version, megabytes, archive, debianPackages, platform }) {
  const hasMicromamba = Boolean(findOnPath('micromamba'))
  const otherSource = archive ? new URL(archive.url).host : "the system's packages"
  return inPrograms([name, version, platform].filter(Boolean).join('-'), {
    what: `${name} from ${hasMicromamba ? 'conda-forge' : otherSource}`,
    megabytes,
    obstacles() {
      if (hasMicromamba) return []
      if (archive) return [...lacking('curl'), ...lacking(unpackerOf(archive.url))]
      return findOnPath('apt-get') ? [] : ['Install micromamba, and put it on the PATH.']
    },
    install(folder) {
      try {
        if (hasMicromamba) createEnvironment(`${name}==${version}`, folder, platform)
        else if (archive) unpackArchive(archive, folder)
        else unpackDebianPackages(debianPackages, folder)
      } catch (cause) {
        const advice = hasMicromamba
          ? `take micromamba off the PATH to take it from ${otherSource}`
          : 'put micromamba on the PATH to take it from conda-forge'
        throw new Error(`${cause.message}\n${name} could not be installed. Check the network, or ${advice}.`, { cause })
      }
    },
  })
}

/** @param {string} ending of the file's name */
export function nodeArchive(version, ending = `${process.platform}-${process.arch}.tar.gz`) {
  const release = `https://nodejs.org/dist/v${version}`
  return { url: `${release}/node-v${version}-${ending}`, checksumsUrl: `${release}/SHASUMS256.txt` }
}

export const nodeProgram = (version) =>
  program({ name: 'nodejs', version, megabytes: 175, archive: nodeArchive(version) })

function createEnvironment(specification, folder, platform) {
  const source = ['--override-channels', '--channel', 'conda-forge', ...(platform ? ['--platform', platform] : [])]
  run('micromamba', ['create', '--yes', '--quiet', '--prefix', folder, ...source, specification], repository)
}
