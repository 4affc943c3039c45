/** The ways in which an application collects what it sends later. */
export const sent: unknown[] = []

let batch: string[] = []
let text = ''
const late: string[] = []

export class Tracker {
  #queue: string[] = []
  #count = 0

  track(name: string): void {
    this.#queue.push(name)
    this.#count++
  }

  flush(): void {
    sent.push(...this.#queue, ...(this.#count > 0 ? [this.#count] : []))
    this.#queue = []
    this.#count = 0
  }
}

const tracker = new Tracker()

export const queues: Readonly<Record<string, (name: string) => void>> = {
  'a list that is replaced': (name) => void batch.push(name),
  'a variable': (name) => {
    text += name
  },
  'private fields': (name) => tracker.track(name),
}

export async function trackLater(name: string): Promise<void> {
  await null
  late.push(name)
}

export function flush(): void {
  sent.push(...batch, ...text, ...late.splice(0))
  batch = []
  text = ''
  tracker.flush()
}
