/** Modules that cells import from the kernel itself: `protocol-notebook` and XState. */

import '../../../features/handlers/index.js'
import * as xstate from 'xstate'
import * as actions from 'xstate/actions'
import * as actors from 'xstate/actors'
import * as graph from 'xstate/graph'
import * as guards from 'xstate/guards'
import * as library from '../../../../protocols/library/index.js'
import * as model from '../../../../protocols/model/index.js'
import { plot } from '../../../common/plots/index.js'
import { type ToolName, toolNames } from '../../../common/report/tools.js'
import { withoutEffects } from '../../../engine/checker/index.js'
import { checkHistory } from '../../../engine/history/index.js'
import type { Exports } from '../modules/packages.js'
import { replaceModule } from '../modules/replaceModule.js'
import { assertExpected } from './display.js'

/** @param call does the work of every tool @returns the modules by their specifiers */
export function librariesWith(
  call: (name: ToolName, ...args: never[]) => unknown,
  show: (value: unknown) => unknown = () => {},
): ReadonlyMap<string, Exports> {
  const libraries: { readonly [specifier: string]: Exports } = {
    'protocol-notebook': {
      ...library,
      ...model,
      assertExpected,
      checkHistory,
      plot,
      replaceModule,
      withoutEffects,
      // A computed key gives its function the name, by which `delayedCalls.ts` recognises it.
      ...Object.assign({}, ...toolNames.map((name) => ({ [name]: (...args: never[]) => call(name, ...args) }))),
      show,
    },
    xstate,
    'xstate/actions': actions,
    'xstate/actors': actors,
    'xstate/graph': graph,
    'xstate/guards': guards,
  }
  return new Map(Object.entries(libraries).map(([name, exports]) => [name, { ...exports, __esModule: true }]))
}
