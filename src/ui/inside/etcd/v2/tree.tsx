import { FileText, Folder } from 'lucide-react';
import type { KeyRow } from './compare.ts';
import css from './store-comparison.module.css';
import { treeLines } from './tree-lines.ts';

/** The old store's keys are files in directories, each with its newest value only. */
export function Tree({ rows }: { readonly rows: readonly KeyRow[] }) {
  return (
    <ul className={css.tree}>
      {treeLines(rows).map(({ path, name, depth, index }) => {
        const Icon = index > 0 ? FileText : Folder;
        return (
          <li key={path} style={{ paddingLeft: `${depth * 1.4}em` }}>
            <Icon size={14} strokeWidth={1.75} aria-hidden />
            <code>{name}</code>
            {index > 0 && <b>{index}</b>}
          </li>
        );
      })}
    </ul>
  );
}
