import { Columns2, GitBranch, PencilLine, Trash2 } from 'lucide-react';
import { type FormEvent, useState } from 'react';
import type { BranchInfo } from '../../../protocol/update.ts';
import { Button } from '../../kit/button.tsx';
import { ConfirmDialog } from '../../kit/confirm-dialog.tsx';
import { useText } from '../../kit/i18n.ts';
import { Menu, type MenuEntry } from '../../kit/menu.tsx';
import { Sheet } from '../../kit/sheet.tsx';
import { formatClock } from '../../kit/template.ts';
import { useSession, useSessionState } from '../../session/hooks.ts';
import { permits } from '../../session/permissions.ts';
import css from './transport.module.css';

const useListedBranches = (): readonly BranchInfo[] =>
  useSessionState((state) => state.branches).filter(({ isUnlisted }) => !isUnlisted);

/** Whether the menu has another branch to offer. */
export const useHasBranches = (): boolean => useListedBranches().length > 1;

/** Returns a function that says where a branch began. */
export function useBranchOrigin(): (branch: BranchInfo) => string {
  const t = useText();
  const branches = useSessionState((state) => state.branches);
  return ({ parent, forkAtUs }) => {
    if (parent === '') return t('transport.branch.first');
    const name = branches.find(({ id }) => id === parent)?.name ?? parent;
    return t('transport.branch.from', { parent: name, clock: formatClock(forkAtUs) });
  };
}

/** The branches that the user asked for: switch, rename, delete. */
export function BranchMenu() {
  const t = useText();
  const session = useSession();
  const branches = useListedBranches();
  const current = useSessionState((state) => state.branch);
  const [renaming, setRenaming] = useState(false);
  const [isDeleting, setDeleting] = useState(false);
  const at = branches.findIndex((branch) => branch.id === current);
  const known = branches[at];
  const name = known?.name ?? t('transport.branch');
  const count = branches.length > 1 ? t('transport.branchOf', { at: at + 1, n: branches.length }) : '';
  const lines = useLines(
    () => setRenaming(true),
    () => setDeleting(true),
  );
  const remove = () => {
    // The engine would continue on the session's first branch, which may be unlisted.
    const next = branches.find(({ id }) => id !== current);
    const first = session.state.branches.find(({ id }) => id !== current);
    if (next !== undefined && first?.isUnlisted) session.switchBranch(next.id);
    session.deleteBranch(current);
  };
  return (
    <>
      <Menu label={t('transport.branch')} lines={lines} align="end" side="top">
        <Button icon={GitBranch} aria-label={`${t('transport.branch')}: ${name} ${count}`.trim()}>
          <b className={css.name}>{name}</b> {count && <span className={css.count}>{count}</span>}
        </Button>
      </Menu>
      <RenameSheet
        open={renaming}
        onOpenChange={setRenaming}
        name={name}
        onRename={(next) => session.renameBranch(current, next)}
      />
      {isDeleting && (
        <ConfirmDialog
          title={t('transport.branch.delete')}
          text={t('transport.branch.delete.confirm', { name })}
          run={remove}
          onClose={() => setDeleting(false)}
        />
      )}
    </>
  );
}

/** Switch to one, compare with one, rename or delete the current one. */
function useLines(onRename: () => void, onDelete: () => void): readonly MenuEntry[] {
  const t = useText();
  const session = useSession();
  const branches = useListedBranches();
  const current = useSessionState((state) => state.branch);
  const originOf = useBranchOrigin();
  const comparable = branches.filter(({ id }) => id !== current && permits(session.state, 'compare'));
  return [
    { kind: 'label', id: 'switch', label: t('transport.branch.switch') },
    ...branches.map(
      (branch): MenuEntry => ({
        kind: 'item',
        id: branch.id,
        label: branch.name,
        checked: branch.id === current,
        end: originOf(branch),
        onSelect: () => session.switchBranch(branch.id),
      }),
    ),
    ...(comparable.length > 0 ? [{ kind: 'rule', id: 'rule-compare' } as const] : []),
    ...comparable.map(
      (branch): MenuEntry => ({
        kind: 'item',
        id: `compare-${branch.id}`,
        label: t('transport.branch.compare', { name: branch.name }),
        icon: Columns2,
        onSelect: () => session.compare(branch.id),
      }),
    ),
    { kind: 'rule', id: 'rule' },
    {
      kind: 'item',
      id: 'rename',
      label: t('transport.branch.rename'),
      icon: PencilLine,
      onSelect: onRename,
    },
    {
      kind: 'item',
      id: 'delete',
      label: t('transport.branch.delete'),
      icon: Trash2,
      disabled: branches.length < 2,
      onSelect: onDelete,
    },
  ];
}

interface RenameProps {
  readonly open: boolean;
  readonly onOpenChange: (open: boolean) => void;
  readonly name: string;
  readonly onRename: (name: string) => void;
}

function RenameSheet({ open, onOpenChange, name, onRename }: RenameProps) {
  const t = useText();
  const submit = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const next = new FormData(event.currentTarget).get('name');
    if (typeof next === 'string' && next.trim() !== '') onRename(next.trim().slice(0, 40));
    onOpenChange(false);
  };
  return (
    <Sheet open={open} onOpenChange={onOpenChange} title={t('transport.branch.title', { name })}>
      <form className={css.rename} onSubmit={submit}>
        <input
          ref={(input) => input?.select()}
          name="name"
          defaultValue={name}
          maxLength={40}
          aria-label={t('transport.branch.newName')}
          autoComplete="off"
        />
        <Button type="submit" look="fill">
          {t('transport.branch.save')}
        </Button>
      </form>
    </Sheet>
  );
}
