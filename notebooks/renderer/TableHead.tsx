import type { ComponentChildren } from 'preact'
export function TableHead({ titles }: { titles: readonly ComponentChildren[] }) {
  return (
    <thead>
      <tr>
        {titles.map((title) => (
          <th scope="col">{title}</th>
        ))}
      </tr>
    </thead>
  )
}
