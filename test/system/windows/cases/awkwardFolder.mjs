/** Once this is imported, the temporary folders of this process and its children have awkward paths. */
import fs from 'node:fs'
import { scratchFolder } from '../../../../scripts/locations.mjs'

const folder = scratchFolder('내 프로젝트 (new)')
process.once('exit', () => fs.rmSync(folder, { recursive: true, force: true, maxRetries: 10 }))
// Node.js prefers TEMP. Wine's cmd.exe prefers TMP, and would fail on such a path.
process.env.TEMP = folder
