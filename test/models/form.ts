import { assign, createMachine } from 'xstate'
import { protocol } from '../../protocols/model/index.js'

type Form = Readonly<Record<string, { readonly n: number }>>

const keys = ['a', 'b', 'c']

/** One node that counts the edits of three fields. Each state is a new context, so the steps are all the work. */
export function edited(edit: (form: Form, key: string) => Form) {
  const machine = createMachine({
    context: () => ({ form: Object.fromEntries(keys.map((key, at) => [key, { n: 100 * at }])) as Form }),
    on: { edit: { actions: assign({ form: ({ context, event }) => edit(context.form, event.key) }) } },
  })
  return protocol({
    name: 'Form',
    nodes: { editor: { machine } },
    inputs: { editor: keys.map((key) => ({ event: { type: 'edit', key }, max: 24 })) },
    properties: ({ always }) => ({ counts: always(({ editor }) => editor[0]!.context.form.a!.n < 100) }),
  })
}
