//! Turns a table of settings into a struct of their values, and an enum that names and describes them.

/// Defines an enum of settings and a struct of their values. Each row gives a setting's variant, field, type, default,
/// `Kind`, label and help text.
macro_rules! settings {
    (
        $Setting:ident $Settings:ident;
        $($variant:ident $field:ident: $type:ty = $default:expr, $kind:expr, $label:literal, $sentence:literal;)+
    ) => {
        /// Identifies one setting.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(rename_all = "snake_case")]
        pub enum $Setting {
            $($variant,)+
        }

        /// The settings that differ from their defaults, which is how all of them are stored.
        type Changed = Vec<($Setting, u64)>;

        /// A value for every setting.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[serde(try_from = "Changed", into = "Changed")]
        pub struct $Settings {
            $(#[doc = $sentence] pub $field: $type,)+
        }

        impl Default for $Settings {
            fn default() -> Self {
                Self { $($field: $default,)+ }
            }
        }

        /// The description of each setting, in the order of the enum's variants.
        const DESCRIPTIONS: &[Description] =
            &[$(Description { key: stringify!($field), label: $label, kind: $kind, sentence: $sentence }),+];

        impl $Setting {
            /// Every setting, in the order of the table.
            pub const ALL: &[Self] = &[$(Self::$variant),+];

            /// The setting's key, label, type and help text.
            #[must_use]
            pub fn describe(self) -> &'static Description {
                &DESCRIPTIONS[self as usize]
            }

            /// The setting that has this key in files, or `None` if there is none.
            #[must_use]
            pub fn named(key: &str) -> Option<Self> {
                Self::ALL.iter().copied().find(|setting| setting.describe().key == key)
            }

            /// Checks that a value, in the setting's integer encoding, is within the setting's bounds.
            ///
            /// # Errors
            /// When the value is out of bounds.
            pub fn check(self, value: u64) -> Result<(), String> {
                let Description { key, kind, .. } = self.describe();
                let (min, max) = kind.bounds();
                if (min..=max).contains(&value) {
                    return Ok(());
                }
                Err(format!("`{key}` must be between {} and {}", kind.label(min), kind.label(max)))
            }
        }

        impl $Settings {
            /// A setting's value, in its integer encoding.
            #[must_use]
            pub fn get(&self, setting: $Setting) -> u64 {
                match setting {
                    $($Setting::$variant => $crate::settings::kind::AsInteger::to_integer(self.$field),)+
                }
            }

            /// Sets a value that has passed its setting's `check`.
            pub fn set(&mut self, setting: $Setting, value: u64) {
                match setting {
                    $($Setting::$variant => self.$field = $crate::settings::kind::AsInteger::from_integer(value),)+
                }
            }
        }

        impl From<$Settings> for Changed {
            fn from(settings: $Settings) -> Self {
                let defaults = $Settings::default();
                let all = $Setting::ALL.iter().map(|&setting| (setting, settings.get(setting)));
                all.filter(|&(setting, value)| value != defaults.get(setting)).collect()
            }
        }

        impl TryFrom<Changed> for $Settings {
            type Error = String;

            fn try_from(values: Changed) -> Result<Self, String> {
                let mut settings = Self::default();
                for (setting, value) in values {
                    setting.check(value)?;
                    settings.set(setting, value);
                }
                Ok(settings)
            }
        }
    };
}

pub(crate) use settings;
