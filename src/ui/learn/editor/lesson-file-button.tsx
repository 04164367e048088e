import { readText } from '../../../base/encoding/user-text.ts';
import { FileButton } from '../../kit/file-button.tsx';

/** More than a lesson may have, so that its length can be told. */
const BYTES_MAX = 400_000;

interface Props {
  readonly label: string;
  readonly onFile: (name: string, content: string) => void;
}

/** Lets a person choose a lesson's file. */
export function LessonFileButton({ label, onFile }: Props) {
  const read = async (file: File) => onFile(file.name, await readText(file.slice(0, BYTES_MAX)));
  return (
    <FileButton label={label} accept=".lesson,.txt,.yaml,text/plain" onFile={(file) => void read(file)} />
  );
}
