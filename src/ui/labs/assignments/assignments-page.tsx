/** The assignment that a student has opened, or else the teacher's form. */
import { labsStore } from '../state/store.ts';
import { AssignmentForm } from './assignment-form.tsx';
import { StartAssignment } from './start-assignment.tsx';
import { useOpened } from './store.ts';
import './texts.ts';

labsStore.subscribe(({ page }, before) => {
  if (before.page !== 'assignments' || page === 'assignments') return;
  useOpened.setState({ opened: null });
  if (location.hash.startsWith('#assignment='))
    history.replaceState(history.state, '', location.pathname + location.search);
});

export function AssignmentsPage() {
  const { opened } = useOpened();
  return opened === null ? <AssignmentForm /> : <StartAssignment key={opened.name} opened={opened} />;
}
