/**
 * The tests that fail under Wine, by file and in their order, because it lacks what Windows has. They still run,
 * and must fail, so that this list cannot outlive its causes. On Windows itself they must pass. The name of a file stands
 * for a failure while it loads.
 */

/** npm has installed the native code of esbuild and msgpackr for the host only. */
const needNativeCode = {
  'test/system/house/ownFolder.test.mjs': ["npm start copies Raft, and never overwrites the user's edits"],
  'test/oracles/faults/faults.test.mjs': ['each planted fault has one place in its source, which still parses with it'],
  'test/notebooks/renderer/bundle.test.ts': [
    'the bundle is small, complete in itself, and evaluates no text as code',
    'so is what draws values and further reports',
    'so is what draws the explorer',
    'so is what draws schedules',
    'so is what draws statecharts',
    'so is what draws maps',
    'so is what draws plots',
  ],
  'test/server/engine/code/otherContext.test.ts': [
    'closures can be read from another context, in which Jest runs a test and its imports',
  ],
  'test/server/engine/confinement/effects/addons.test.ts': ['test/server/engine/confinement/effects/addons.test.ts'],
}

const needGit = {
  'test/server/frontends/terminal/dependencies/dependencies.slow.test.ts': [
    'an edit concerns its own notebook, and no other whose files Git knows',
    'installed packages count as unchanged while the manifests are',
  ],
  'test/system/house/runner.test.mjs': [
    'a stopped run resumes with the parts that have not passed, until a source changes',
  ],
  'test/server/frontends/terminal/chosenNotebooks.test.ts': [
    'changes concern the notebooks that refer to them, and those that may',
  ],
}

/** Windows comes with tar and curl. */
const needTar = {
  'test/system/package/setUp.slow.test.mjs': [
    'an archive is unpacked only if it has the pinned or the published checksum',
  ],
}

const needLinks = {
  'test/server/frontends/terminal/arguments/notebookPaths.test.ts': [
    'links are followed, and cycles give each notebook once',
    'a notebook behind a broken link is not left out',
  ],
  'test/server/features/grading/submissions.slow.test.ts': ["a link to a folder is not followed in a student's folder"],
}

/** For a missing command, cmd.exe exits with 1, which cross-spawn relies on. Wine's exits with 9009. */
const needCmd = {
  'test/server/features/programs/drive.slow.test.ts': ['a program that cannot start is an error'],
  'test/server/features/programs/processes.test.ts': [
    'a command that the system refuses at once is an error of its node',
  ],
}

/** @type {Record<string, string[]>} */
export const failingUnderWine = { ...needNativeCode, ...needGit, ...needTar, ...needLinks, ...needCmd }
