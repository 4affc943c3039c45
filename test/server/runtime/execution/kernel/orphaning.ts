/**
 * `node orphaning.js [CELL FOLDER]` runs a cell, by default one that loops forever. It reports the process id that the
 * cell prints to its parent, which then kills this program.
 */
import { tmpdir } from 'node:os'
import { NotebookSession } from '../../../../../server/runtime/execution/session.js'
import { kernelPath } from '../../../../bundles.js'

const [text = 'console.log(process.pid)\nfor (;;) {}', folder = tmpdir()] = process.argv.slice(2)
const session = new NotebookSession(
  {
    kernelPath,
    notebook: 'orphan',
    folder,
    memoryLimitBytes: 256 * 2 ** 20,
    trusted: () => true,
  },
  {
    started() {},
    output(_cell, output) {
      if (output.type === 'stream') process.send?.(Number(output.text))
    },
    progress() {},
    ended() {},
    status() {},
    stale() {},
  },
)
await session.run([{ id: 'test:a', text }], ['test:a'])
