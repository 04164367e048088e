/** `4:02`, or `1:59:30`. */
export function formatTime(totalInSeconds: number): string {
  const seconds = Math.max(0, Math.floor(totalInSeconds));
  const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60];
  const pad = (n: number) => String(n).padStart(2, '0');
  return `${hours > 0 ? `${hours}:${pad(minutes)}` : minutes}:${pad(seconds % 60)}`;
}
