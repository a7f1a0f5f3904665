import type { ReactNode } from 'react';
import type { SceneTable } from '../../scene/kit/scene.ts';

/** A scene for screen readers. It stands outside the diagram, inside which they do not read tables. */
export function SpokenTable({ table: { caption, head, rows } }: { readonly table: SceneTable }): ReactNode {
  return (
    <div className="visually-hidden">
      <table>
        <caption>{caption}</caption>
        <thead>
          <tr>
            {head.map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, cells }) => (
            <tr key={id}>
              <th scope="row">{cells[0]}</th>
              {head.slice(1).map((title, i) => (
                <td key={title}>{cells[i + 1]}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
