export const signIn = {
  title: 'Sign in',
  lead: 'Enter the phone number registered with your cell. If you have no phone, enter the 6-digit number that the cell gave you.',
  phone: 'Phone number',
  password: 'Password',
  enter: 'Sign in',
  guide: 'Guide',
  phoneMissing: 'Enter your phone number.',
  passwordMissing: 'Enter your password.',
  codeLabel: 'Sign-in code, 6 digits',
  codeMissing: 'The code has 6 digits. Enter all of them.',
  recoveryLabel: 'Recovery code',
  demoFill: 'Fill in for me',
};
