import { useEffect } from 'react';

const owners = new Set<object>();
const warn = (event: BeforeUnloadEvent) => event.preventDefault();

/** While any owner has unsaved input, the browser asks before it closes or reloads the page. */
export function setLeaveWarning(owner: object, isOn: boolean): void {
  if (isOn) owners.add(owner);
  else owners.delete(owner);
  if (typeof window === 'undefined') return;
  if (owners.size > 0) window.addEventListener('beforeunload', warn);
  else window.removeEventListener('beforeunload', warn);
}

/** For input that a component holds. */
export function useLeaveWarning(isOn: boolean): void {
  useEffect(() => {
    const owner = {};
    setLeaveWarning(owner, isOn);
    return () => setLeaveWarning(owner, false);
  }, [isOn]);
}
