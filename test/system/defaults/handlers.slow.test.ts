import { testCases } from './cases.js'

const retry = `    for (let i = 0; i < 2; i++)
      try {
        return await pay.charge()
      } catch {}
`
const withKey = ['void s.charged++', 'void (s.charged = 1)'] as const
const noFailure = { code: 3, output: /“charged once” is unknown .* no call of api fails/ } as const

const counting = 'const n = await db.count()'
const takesOne = ['void s.orders++', 'void (s.orders = 1)'] as const

testCases({
  'call-never-fails': {
    ...noFailure,
    twin: [withKey],
    variants: {
      'a declared failure shows the bug': {
        edits: [['atStart: true', 'atStart: true, failures: { max: 1 }']],
        code: 1,
        output: /“charged once” is violated/,
      },
      'the user may assume that no call fails': {
        edits: [['atStart: true', 'atStart: true, failures: { max: 0 }']],
        code: 0,
        output: /✓ “charged once” holds/,
      },
      'a retry in a callback': {
        edits: [[retry, 'await pay.charge().then(undefined, () => pay.charge())\n']],
        ...noFailure,
      },
      'a retry after `allSettled`': {
        edits: [
          [retry, "if ((await Promise.allSettled([pay.charge()]))[0].status === 'rejected') await pay.charge()\n"],
        ],
        ...noFailure,
      },
      'a `catch` that has run for another error': {
        edits: [
          ['{ charged: 0 }', '{ charged: 0, tries: 0 }'],
          ['void s.charged++', "{ if (s.tries++ === 0) throw new Error('busy'); s.charged++ }"],
          ['i < 2', 'i < 3'],
        ],
        ...noFailure,
      },
      'a property of the end': {
        edits: [
          ['({ always })', '({ quiescent })'],
          ['always(({', 'quiescent(({'],
        ],
        ...noFailure,
      },
      'a retry that a failed call does not reach': {
        edits: [['catch {}', 'catch (error: any) {\nif (error.status !== 503) throw error\n}']],
        code: 3,
        output: /“charged once” is unknown .* no retry after/,
      },
      'a `catch` that only reports the error': {
        edits: [['catch {}', 'catch {\nreturn 500\n}']],
        code: 0,
        output: /✓ “charged once” holds/,
      },
    },
  },
  'stored-twice': {
    code: 1,
    output: /“runs once” is violated/,
    twin: [['s.open[0].runs++', 's.open[0].runs = 1']],
    variants: {
      'the object is a constant of the module': {
        edits: [
          ['      const job = { runs: 0 }\n', ''],
          ['const db =', 'const job = { runs: 0 }\nconst db ='],
        ],
        code: 1,
        output: /“runs once” is violated/,
      },
      'the initial state has it twice': {
        edits: [
          ['const db =', 'const first = { runs: 0 }\nconst db ='],
          ['{ byId: {} as any, open: [] as any[]', '{ byId: { a: first } as any, open: [first]'],
          ['    await db.add()\n', ''],
        ],
        code: 1,
        output: /“runs once” is violated/,
      },
      'equal objects stay separate': {
        edits: [['s.open.push(job)', 's.open.push({ ...job })']],
        code: 0,
        output: /“runs once” holds/,
      },
    },
  },
  'limit-without-order': {
    code: 1,
    output: /“in order” is violated/,
    twin: [['{ limit: 1 }', "{ orderBy: 'id', limit: 1 }"]],
    variants: {
      'a select that locks': {
        edits: [['{ limit: 1 }', "{ limit: 1, forUpdate: 'skip locked' }"]],
        code: 1,
        output: /“in order” is violated/,
      },
    },
  },
  'lock-survives-crash': {
    code: 1,
    output: /“once” is violated .* only in memory .* `durable: \['values'\]`/,
    twin: [['cache: { machine: cache }', "cache: { machine: cache, durable: ['values'] }"]],
  },
  'returned-state': {
    code: 3,
    output: /“not oversold” is unknown .* the state that “order” returns is not kept/,
    twin: [['({ ...s, stock: s.stock - 1, orders: s.orders + 1 })', 'void (s.stock > 0 && [s.stock--, s.orders++])']],
    variants: {
      'the copy is written out': {
        edits: [['{ ...s, stock', '{ stock']],
        code: 3,
        output: /the state that “order” returns is not kept/,
      },
    },
  },
  'late-change': {
    code: 3,
    output: /“not oversold” is unknown .* what a method of db changes later is lost/,
    twin: [['void write(s)', 'if (s.orders < 1) s.orders++']],
  },
  'missing-global': {
    code: 3,
    output: /“not oversold” is unknown .* “Sentry” is not defined/,
    twin: [['declare const Sentry: any', 'const Sentry = { addBreadcrumb(_text: string) {} }'], takesOne],
    variants: {
      'no run reads the global': {
        edits: [["Sentry.addBreadcrumb('x')", "if (n < 0) Sentry.addBreadcrumb('x')"], takesOne],
        code: 0,
        output: /✓ “not oversold” holds/,
      },
      'a member that the service lacks': {
        edits: [["Sentry.addBreadcrumb('x')", ''], [counting, `${counting}\nawait (db as any).lock?.()`], takesOne],
        code: 3,
        output: /“db.lock” is not defined/,
      },
    },
  },
})
