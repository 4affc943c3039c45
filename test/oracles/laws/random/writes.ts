/** Ways to write that show no error if the object is frozen. */

type Write = (box: { data: unknown }, data: unknown) => void

export const silentWrites: Readonly<Record<string, Write>> = {
  // Code from `Function` is not strict.
  sloppy: new Function('box', 'data', 'box.data = data') as Write,
  reflect: (box, data) => Reflect.set(box, 'data', data),
  caught(box, data) {
    try {
      box.data = data
    } catch {}
  },
}

export const silentWays = Object.keys(silentWrites)
