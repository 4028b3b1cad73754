//! The "break it" switches: a name and a sentence for each rule that can be switched off, and sets of them. Each
//! protocol has its own list.

/// Defines `Break`, the rules of one protocol that can be switched off, and `Breaks`, a set of them. A rule's name
/// in files can be followed by `as` and its label on the page.
///
/// `Breaks` also carries the protocol's options, if it has any: a released configuration can't gain fields, and this is
/// its only field with private contents.
#[doc(hidden)]
#[macro_export]
macro_rules! switches {
    (of $config:ty $(, with $options:ty)?; $($(#[doc = $effect:literal])+ $rule:ident = $name:literal $(as $label:literal)?,)+) => {
        /// Each rule as a setting that is on while the rule is off.
        pub(super) const RULES: [$crate::protocol::settings::Setting<$config>; [$($name),+].len()] = [$(
            $crate::protocol::settings::Setting {
                key: $name,
                name: [$($label,)? $name][0],
                phrase: [$($label,)? $name][0],
                sentence: Break::$rule.effect(),
                value: $crate::protocol::settings::SettingType::Switch($crate::protocol::settings::Field {
                    get: |it| it.break_it.contains(Break::$rule),
                    set: |it, is_off| it.break_it = it.break_it.switched(Break::$rule, is_off),
                }),
            }
        ),+];

        /// A rule that can be switched off, named after what then goes wrong.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, ::serde::Serialize, ::serde::Deserialize)]
        pub enum Break {
            $($(#[doc = $effect])+ #[serde(rename = $name)] $rule,)+
        }

        impl Break {
            pub const ALL: [Self; [$($name),+].len()] = [$(Self::$rule),+];

            /// The name in scenario files and in all output.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$rule => $name,)+
                }
            }

            /// What goes wrong, and which rule prevents it.
            #[must_use]
            pub const fn effect(self) -> &'static str {
                match self {
                    $(Self::$rule => concat!($($effect),+).trim_ascii(),)+
                }
            }
        }

        impl Break {
            #[must_use]
            pub fn named(name: &str) -> Option<Self> {
                Self::ALL.into_iter().find(|rule| rule.name() == name)
            }

            fn bit(self) -> u32 {
                1 << self as u32
            }
        }

        impl ::std::fmt::Display for Break {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                f.write_str(self.name())
            }
        }

        /// A set of rules that are switched off.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
        pub struct Breaks {
            bits: u32,
            $(pub(super) options: $options,)?
        }

        impl Breaks {
            pub const NONE: Self = Self { bits: 0, $(options: <$options>::NONE)? };

            /// The same set with one more rule switched off.
            #[must_use]
            pub fn with(self, rule: Break) -> Self {
                self.switched(rule, true)
            }

            /// The same set with one rule switched off or on.
            #[must_use]
            pub fn switched(mut self, rule: Break, is_off: bool) -> Self {
                self.bits = if is_off { self.bits | rule.bit() } else { self.bits & !rule.bit() };
                self
            }

            #[must_use]
            pub fn contains(self, rule: Break) -> bool {
                self.bits & rule.bit() != 0
            }

            #[must_use]
            pub fn is_empty(self) -> bool {
                self.bits == 0
            }

            pub fn iter(self) -> impl Iterator<Item = Break> {
                Break::ALL.into_iter().filter(move |rule| self.contains(*rule))
            }
        }

        impl FromIterator<Break> for Breaks {
            fn from_iter<I: IntoIterator<Item = Break>>(rules: I) -> Self {
                rules.into_iter().fold(Self::NONE, Self::with)
            }
        }

        impl From<Break> for Breaks {
            fn from(rule: Break) -> Self {
                Self::NONE.with(rule)
            }
        }

        impl ::std::fmt::Display for Breaks {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                for (at, rule) in self.iter().enumerate() {
                    write!(f, "{}{rule}", if at > 0 { ", " } else { "" })?;
                }
                Ok(())
            }
        }

        impl ::serde::Serialize for Breaks {
            fn serialize<S: ::serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_seq(self.iter().collect::<Vec<_>>())
            }
        }

        impl<'de> ::serde::Deserialize<'de> for Breaks {
            fn deserialize<D: ::serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                <Vec<Break> as ::serde::Deserialize>::deserialize(deserializer).map(|rules| rules.into_iter().collect())
            }
        }
    };
}
