/** The text of `protocol-notebook --help`. */
import { writtenFormats } from './arguments.js'
import { reporterNames } from './reporters/choices.js'

export const help = `Checks and simulates the protocols of notebooks (*.protocol.md).

Usage: protocol-notebook run [options] FILE...
       protocol-notebook init [options] MACHINE_FILE
       protocol-notebook simulate [options] FILE
       protocol-notebook validate [options] FILE LOG
       protocol-notebook lint [options] FILE...
       protocol-notebook types [options] FILE...
       protocol-notebook merge [options] RESULT...
       protocol-notebook node [options] FILE
       protocol-notebook cluster [options] FILE
       protocol-notebook tla [options] FILE
       protocol-notebook worker [options]
       protocol-notebook mcp [options]

FILE... may also be a folder, or a pattern such as 'notebooks/**/raft*.protocol.md'.
RESULT is a file of --reporter json=FILE.
init writes a notebook that checks an XState machine of your project, beside the machine's file.
worker helps with simulations and checks on other machines, as docs/cluster.md describes.
mcp gives AI assistants the tools that docs/agents.md describes.

  --reporter NAME      form of the results: ${reporterNames.join(', ')} (text);
                       NAME=FILE writes them into a file; may be given several times
  --json               the same as --reporter json
  --changed-since REF  run, lint, types: only notebooks that changes since this commit or branch concern (all)
  --shard I/N          run, lint, types: only part I of N parts of the notebooks, such as 2/3 (all)
  --grep TEXT          run: only protocols whose name contains this text or is computed, and the cells that
                       they need (all)
  --jobs N, -j N       run: number of notebooks that run at the same time (1)
  --update, -u         run: change the option expect in the notebooks to the verdicts that came out
  --no-cache           run: also run notebooks whose results of an earlier run are still valid
  --watch, -w          run: run notebooks again when they or files that they import change
  --verbose            print all numbers of a simulation, and what a search visited
  --types HOW          run: report type errors, fail (with exit code 2), or ignore them (report)
  --memory SIZE        memory of each notebook's kernel: 512MB, 4GB; a plain number is in MB (half of the machine's)
  --timeout SECONDS    stop a notebook after this time; verdicts that are missing then are unknown
                       (run: 1800; simulate, validate: no limit)
  --traces FOLDER      write each counterexample and witness into a file in this folder
  --format NAMES       formats of these files, with commas between them: ${writtenFormats.join(', ')} (html)
  --theme NAME         colours of pictures: light, dark (light)
  --machine NAME       init: machine to check, if the file exports several
  --scenario NAME      simulate: scenario of the notebook (all scenarios)
  --seed N             simulate: seed of the first run; each further run has the next seed (1)
  --runs N             simulate: number of runs (1)
  --threads N          simulate, worker: number of threads; the result does not depend on it (number of processors)
  --fail-fast          simulate: stop at the first run with a violation
  --protocol NAME      validate: protocol that the log belongs to; node, cluster: protocol that runs;
                       tla: protocol that is written (the only protocol)
  --reading NAME       validate: the notebook's constant { names, entry } that says how to read the log
  --follow, -f         validate: go on while the log grows, until it shows something wrong or you press Ctrl+C
  --max-warnings N     lint: fail if there are more warnings (no limit)
  --role NAME          node: role whose machine runs (the role that the node's name begins with, or the only role)
  --data FOLDER        node: keep durable keys in this folder (the environment variable DATA_FOLDER)
  --id NODE            node: name of this node, if it is connected by --peers
  --peers NODE=PORT,.. node: ports of all nodes, this one included, on this computer (messages come by stdin)
  --replace NODE=CMD   cluster: this program takes the place of a node, or of a role; may be given several times
  --folder FOLDER      tla: folder for the module (the current one)
  --port N             cluster: port of this computer for clients (none)
  --help, --version

Defaults are in parentheses. The text has colours on a terminal, unless NO_COLOR is set.

Exit codes:
  0    every result is as expected
  1    a property is violated that should hold, or an expected violation was not found; lint, types: errors were found
  2    bad input: a file, an option or a cell is at fault; or a kernel died
  3    a limit left a verdict unknown
  130  interrupted
If several apply: 130, then 2, 1, 3.
`
