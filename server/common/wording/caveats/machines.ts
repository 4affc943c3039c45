/** The wording and the effect of caveats about the code of machines, and what a check replaces in it. */

import type { MachineAssumption, MachineUntested } from '../../report/caveats/machines.js'
import { number } from '../../util/amounts.js'
import { behaviourText, paceText, quoted } from './phrases.js'
import { found, l10n, perName, type Rows, standIns } from './row.js'

const insteadOfFixed = {
  id: () =>
    'The code compares ids by size, or reads their digits, but a check has one fixed sequence of them. Make that ' +
    'decision with `choose`.',
  number: () =>
    'The code decides something by `randomInt`, which has one fixed sequence. Use `choose`, or list the numbers to try ' +
    'beside the machine: `random: [0, 0.99]`.',
  draw: () =>
    'Top-level code has drawn a random number before the check. Pass the values to try as an input: `input: () => oneOf(...)`.',
  browser: (name: string) =>
    `The code depends on \`${name}\`, which is missing or belongs to a blank page. Say which one to check, above the ` +
    `import: \`Object.assign(globalThis, { ${name}: ... })\`, with \`undefined\` for a server.`,
}

export const machineCaveats: Rows<MachineAssumption, MachineUntested> = {
  ...standIns({
    noBrowser: {
      text: ({ names }) =>
        `imported code tests for ${quoted(names)}, and loads as on a server (to check its branch for a browser, write ` +
        `Object.assign(globalThis, { ${names.map((name) => `${name}: ${name === 'window' ? 'globalThis' : '...'}`).join(', ')} }) above the import)`,
    },
    missingModules: {
      text: ({ names }) => `no step depends on what top-level code got from ${quoted(names)}, which did not load`,
      implies: perName,
      note: ({ name }) => l10n.t('“{0}” was not loaded', name),
    },
    replacedModules: { text: ({ names }) => `the notebook replaces ${quoted(names)}` },
    idCounters: {
      text: ({ role, names }) => `each ${role} has its own ${quoted(names)}, which only its steps count up`,
    },
    drawnAtLoad: {
      text: ({ names }) =>
        `only the numbers that top-level code drew from ${quoted(names)} this time (try all with \`oneOf\`)`,
    },
    browserStorage: {
      text: ({ role }) =>
        `the browser storage of each ${role} is that of a first visit, and skipped actions and actors do not change it`,
    },
    blankPage: { text: ({ role, names }) => `${role} sees ${quoted(names)} of a blank page that never changes` },
    loadedInBlankPage: { text: ({ names }) => `top-level code saw ${quoted(names)} of a blank page` },
    absentActors: {
      text: ({ role, names }) =>
        `nothing outside the model registers ${quoted(names)}, which system.get in ${role} did not find (see the option \`system\`)`,
    },
    separateClones: {
      text: ({ role }) =>
        `equal objects that structuredClone copies in ${role} are not one object (tested on samples, not proved)`,
    },
    separateOutcomes: { text: ({ role }) => `each object that an actor gives ${role} is new, as if parsed from JSON` },
    laterEvents: {
      text: ({ role, names }) => `skipped actions of ${role} send ${quoted(names)} only as its inputs do`,
      implies: perName,
      note: ({ name }) => l10n.t('a later “{0}” comes only as an input', name),
    },
    skippedErrors: {
      text: ({ role, names }) => `the errors of ${quoted(names)} in ${role} do not occur in your application`,
      implies: perName,
      note: ({ name }) => l10n.t('an error of “{0}” is ignored', name),
      warning: ({ name }) =>
        `The action "${name}" may throw, perhaps only because of a stub, or of data that your application would fill. To see the error, list the action in \`runs\`. To ignore it, set the action to \`null\` in \`effects\`.`,
      outcome: 'unknown',
    },
    skippedChanges: {
      text: ({ role, names }) => `nothing reads what skipped actions of ${role} would change in ${quoted(names)}`,
      implies: perName,
      note: ({ name }) => l10n.t('changes of “{0}” are skipped', name),
      warning: ({ name }) =>
        `A skipped action would change \`${name}\`, which a step or a property reads. If they read what it changes, keep that in a context, with \`assign\`. Otherwise set the action to \`null\` in \`effects\`.`,
      outcome: 'unknown',
    },
    fixedGetters: {
      text: ({ role, names }) =>
        `the getter ${quoted(names)} of ${role} keeps its first value when the data changes in place (compute it with a function)`,
      implies: perName,
      note: ({ name }) => l10n.t('the getter “{0}” keeps its first value', name),
      warning: ({ name }) =>
        `\`${name}\` is a getter, which keeps its first value when the data changes in place. Compute it with a function.`,
      outcome: 'unknown',
    },
  }),
  ...found({
    reusedIds: {
      text: ({ role }) =>
        `nothing depends on an id that ${role} has dropped, so it gets that id again, whatever its order (tested on samples, not proved)`,
    },
    dependsOnIds: {
      text: ({ role }) =>
        `"${role}" depends on the values of ids, so no \`holds\` that it affects rests on reused ones`,
    },
    decidesByIds: {
      text: ({ role }) => `ids have one fixed order, although "${role}" gives other results with other ids`,
    },
    actorBodies: {
      text: ({ role, names, behaviour }) =>
        `${names.length > 1 ? 'each of ' : ''}${quoted(names)} (${role}) ${behaviourText(behaviour)}${paceText(behaviour)} (its body is not run)`,
    },
    skippedActions: {
      text: ({ role, names, ran }) =>
        ran
          ? `no step depends on the variables that ${role} changes in ${quoted(names)}`
          : names.length > 1
            ? `the actions ${quoted(names)} of ${role} are recorded and not run (errors after their first effect are not seen)`
            : `the action ${quoted(names)} of ${role} is recorded and not run (errors after its first effect are not seen)`,
    },
    ids: {
      text: ({ role }) =>
        `${role} gets one fixed sequence of ids, so other values and other orders of them are not tried`,
    },
    random: {
      isStandIn: true,
      text: ({ role, values }) =>
        `Math.random() in ${role} returns ${values === 'distinct' ? 'one fixed sequence of distinct numbers, so other orders of them are not tried' : values.join(' or ')}`,
      implies: ({ role, values }, { roles }) =>
        roles[role] === 'handler' && values.length === 1 ? [{ kind: 'fixedRandom', role }] : [],
    },
    roundedDelay: {
      isStandIn: true,
      text: ({ role, names }) =>
        `the times that randomDelay gets for ${quoted(names)} in ${role} are rounded to whole milliseconds`,
    },
    randomBytes: {
      text: ({ role }) =>
        `randomBytes() and randomInt() in ${role} return one fixed sequence, so other values are not tried (list some in \`random\`)`,
    },
    fixedDate: {
      isStandIn: true,
      text: ({ role, now }) => `Date.now() in ${role} always returns ${now}`,
      note: ({ role }) => l10n.t('time stands still in {0}', role),
      // An idempotency key is often made of the time or a random number, and a retry then seems to keep its key.
      implies: ({ kind, role }, { all, roles }) =>
        roles[role] === 'handler' || all.some((each) => each.kind === 'timing' && each.skew !== undefined)
          ? [{ kind, role }]
          : [],
    },
    startDate: { text: ({ start }) => `clocks start at ${new Date(start).toISOString()}` },
  }),
  undeclaredDelay: { text: ({ role, name }) => `the delay "${name}" of ${role} is not declared, so it is 0 ms` },
  outsideActors: {
    text: ({ role, names }) =>
      `${role} gets no answer from ${quoted(names)}, and sees only the declared data there, which never changes`,
  },
  outsideParent: { text: ({ role }) => `the parent of ${role} is outside the protocol and never answers` },
  sampledReruns: {
    isFound: true,
    text: ({ after }) =>
      `machines keep no state outside their context (tested in the first ${number(after)} steps, and in a sample of the others)`,
  },
  unreadCode: {
    isFound: true,
    text: ({ names }) =>
      `no step gets the real time or a real random number through ${quoted(names)} (not all of that code was read)`,
  },
  keptSources: {
    isFound: true,
    text: ({ names }) =>
      `no step calls ${quoted(names)} through a variable that has kept it (not watched while a debugger is attached)`,
  },
  pureCallbacks: {
    isFound: true,
    text: () =>
      'in a callback over the items of a set, a map or an object, no getter or method such as `has` has a side effect, ' +
      'and it does not matter which item throws first (only some orders were tried)',
  },
  equalObjects: {
    isFound: true,
    text: ({ role }) => `${role} does not compare equal objects by identity (tried in many combinations, not in all)`,
  },
  fixedValue: {
    note: ({ name }) => l10n.t('“{0}” is fixed', name),
    warning: ({ source, name }) => insteadOfFixed[source](name),
    outcome: 'unknown',
  },
  silentActor: {
    note: ({ name }) => l10n.t('“{0}” never sends anything', name),
    warning: ({ name }) =>
      `The body of \`${name}\` does not run. List its events in \`actors\`, as \`sends\`, or write \`sends: []\`.`,
    outcome: 'unknown',
  },
  unknownActor: {
    note: ({ name }) => l10n.t('no actor is named “{0}”', name),
    warning: ({ name }) => `Correct the entry \`${name}\` in \`actors\`, or remove it.`,
    outcome: 'unknown',
  },
  oneError: {
    note: ({ name }) => l10n.t('“{0}” has only a made-up error', name),
    warning: ({ name }) =>
      `The promise \`${name}\` only rejects with a made-up \`Error\`, but the machine tells errors apart. List those that matter in its \`rejects\`.`,
    outcome: 'unknown',
  },
  freshContext: {
    note: ({ name }) => l10n.t('each “{0}” starts with a fresh context', name),
    warning: ({ name }) =>
      `\`${name}\` changes its context in place. In XState, the next actor of that machine starts with the changed object, but in a check it does not. Make \`context\` a function, or use \`assign\`.`,
    outcome: 'unknown',
  },
  overlongDelay: {
    note: ({ name }) => l10n.t('the delay “{0}” overflows in setTimeout', name),
    warning: ({ name }) =>
      `The delay \`${name}\` exceeds 24.8 days, so XState's timer fires at once, but that of the check does not. Split it into shorter delays.`,
    outcome: 'unknown',
  },
  lostParts: {
    note: () => l10n.t('a collection keeps only its items'),
    warning: ({ text }) => `A value in a state ${text}.`,
    outcome: 'unknown',
  },
  fixedRandom: { note: ({ role }) => l10n.t('all random numbers of {0} are equal', role) },
  sharedVariable: {
    note: ({ name }) => l10n.t('all runs share one “{0}”', name),
    warning: ({ name }) =>
      `Steps change \`${name}\`, and a step or a property reads it. It is no part of a state, so each run sees what the search wrote in other runs. Keep it in a context, or in a node of its own.`,
    outcome: 'unknown',
  },
}
